using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Requests;

/// <summary>The New request and My requests pages, without JavaScript.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class NewRequestPageTests(SharedBrowserTestHost shared)
{
    private const string Address = "/approvals/new";

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Request_is_created_once_and_only_after_a_preview_of_the_same_values()
    {
        using var rita = await RequesterAsync("form-once");
        var small = await rita.SubmitAsync(await rita.GetAsync(Address), Address, ("title", "Refund"), ("input.amount", "500"));
        small.VisibleText().ShouldMatch(
            @"Requires approval from sue@company\.com\. If there's no decision within [^,]+, the request is rejected\.");

        var large = await rita.SubmitAsync(small, Address, ("input.amount", "12400"));

        large.VisibleText().ShouldContain("The request or its policy changed.");
        large.VisibleText().ShouldContain("amount (12,400) is over 10,000");
        (await rita.TextAsync("/")).ShouldContain("No requests yet");
        var (first, second) = (await rita.SubmitAsync(large, Address), await rita.SubmitAsync(large, Address));
        (first.Status, second.Header("Location")).ShouldBe((303, first.Header("Location")));
        (await rita.GetAsync("/api" + first.Header("Location")!.Split('?')[0])).Json.GetProperty("context").GetRawText().ShouldBe("""{"amount":12400}""");
        (await rita.TextAsync("/")).ShouldMatch(@"Support : waiting for sue.* CFO : not started");
    }

    [Theory]
    [InlineData("Refund", "", "input.amount")]
    [InlineData("Refund", "many", "input.amount")]
    [InlineData(" ", "500", "title")]
    public async Task Invalid_field_is_marked_and_nothing_typed_is_lost(string title, string amount, string invalid)
    {
        using var rita = await RequesterAsync("form-invalid");

        var page = await rita.SubmitAsync(await rita.GetAsync(Address), Address, ("title", title), ("description", "Line 1\nLine 2"), ("input.amount", amount));

        page.Status.ShouldBeInRange(400, 422);
        page.Text.ShouldMatch($"name=\"{invalid}\"[^>]*aria-invalid=\"true\"");
        FormFields.AllOf(page.Text, Address).ShouldContain(("description", "Line 1\nLine 2"));
        FormFields.AllOf(page.Text, Address).ShouldContain(("input.amount", amount));
    }

    [Fact]
    public async Task Form_that_is_sent_after_the_session_has_expired_can_be_sent_again_by_the_same_user_only()
    {
        using var rita = await RequesterAsync("form-expired");
        (string, string)[] typed = [("title", "Refund \"<b>\""), ("description", "Line 1\nLine 2"), ("input.amount", "500")];
        var form = await rita.GetAsync(Address);
        rita.Cookies.GetAllCookies()["approvals"]!.Expired = true;

        var signedOut = await rita.SubmitAsync(form, Address, typed);

        signedOut.Status.ShouldBe(401);
        (await rita.PostFormAsync(Address, typed, ("Sec-Fetch-Site", "cross-site"))).Text.ShouldNotContain("Refund");
        (await rita.SubmitAsync(form, Address, ("password", "walnut"))).Text.ShouldNotContain("walnut");
        await rita.SignInAsync("somebody-else@company.com");
        (await rita.SubmitAsync(signedOut, Address)).Status.ShouldBe(400);
        await rita.SignInAsync("form-expired@company.com", "requester");
        var preview = await rita.SubmitAsync(signedOut, Address);
        preview.VisibleText().ShouldContain("Who will be asked");
        typed.ShouldBeSubsetOf(FormFields.AllOf(preview.Text, Address));
    }

    [Fact]
    public async Task Requester_cannot_use_another_policy_or_prefill_from_a_request_of_someone_else()
    {
        using var rita = await RequesterAsync("form-mine");
        using var other = await RequesterAsync("form-theirs");
        var theirs = (await other.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Secret", context = new { amount = 500 } })).Json.GetProperty("id").GetString();

        (await rita.SubmitAsync(await rita.GetAsync(Address), Address, ("policy", "form-theirs"), ("title", "Refund"), ("input.amount", "1"))).Status.ShouldBe(404);
        (await rita.GetAsync($"{Address}?from={theirs}")).Status.ShouldBe(404);
        (await rita.TextAsync("/requests")).ShouldNotContain("Secret");
    }

    [Fact]
    public async Task Rejected_request_shows_its_reason_and_prefills_a_new_one()
    {
        using var rita = await RequesterAsync("form-again");
        using var sue = await site.SignedInAsync("sue@company.com", "approver");
        var id = (await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Refund", context = new { amount = 500 } })).Json.GetProperty("id").GetString();
        (await rita.TextAsync($"/approvals/{id}")).ShouldNotContain("role");
        (await sue.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", new { reason = "No invoice" })).Status.ShouldBe(200);

        (await rita.TextAsync("/")).ShouldMatch("Rejected by sue.*No invoice.*Request again");
        var again = await rita.GetAsync($"{Address}?from={id}");
        FormFields.AllOf(again.Text, Address).ShouldContain(("input.amount", "500"));
        again.VisibleText().ShouldContain("No invoice");
    }

    [Theory]
    [InlineData("form-fits", """{"amount":5}""", true)]
    [InlineData("form-command", """{"amount":5,"command":["./deploy.sh"]}""", false)]
    public async Task Request_again_is_offered_only_if_the_form_can_send_every_value(string name, string context, bool isOffered)
    {
        using var rita = await RequesterAsync(name);
        using var sue = await site.SignedInAsync("sue@company.com", "approver");
        var created = await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Run", context = JsonNode.Parse(context) });
        var path = "/approvals/" + created.Json.GetProperty("id").GetString();
        (await sue.CallAsync(HttpMethod.Post, $"/api{path}/reject", new { reason = "Not now" })).Status.ShouldBe(200);

        foreach (var page in new[] { path, "/requests" })
            (await rita.TextAsync(page)).Contains("Request again", StringComparison.Ordinal).ShouldBe(isOffered, page);
    }

    [Fact]
    public async Task My_requests_include_runs_that_the_user_started()
    {
        using var eva = await site.SignedInAsync("eva-started@company.com", "requester");
        using var root = await site.SignedInAsync("root-started@company.com", "operator");
        var key = (await root.CallAsync(HttpMethod.Post, "/api/keys", JsonNode.Parse("""{"name":"ci-started","roles":["requester"]}"""))).Json.GetProperty("key").GetString();
        using var ci = site.Visitor();
        using var body = new StringContent("""{"title":"Deploy build 7","initiator":"user:eva-started@company.com"}""", null, "application/json");
        (await ci.SendAsync(HttpMethod.Post, "/api/approvals", body, ("Authorization", "Bearer " + key))).Status.ShouldBe(201);

        (await eva.TextAsync("/")).ShouldMatch("Deploy build 7.*through ci-started");
    }

    /// <summary>Signs in a user who is bound to a policy of the same name.</summary>
    private async Task<BrowserClient> RequesterAsync(string name)
    {
        using var root = await site.SignedInAsync("root-form@company.com", "operator");
        var saved = await root.CallAsync(HttpMethod.Put, "/api/policies/" + name, JsonNode.Parse($$$"""
            {"requesters":["user:{{{name}}}@company.com"],"form":[{"name":"amount","type":"number","required":true}],
             "stages":[{"name":"Support","rules":[{"from":["user:sue@company.com"]}]},{"name":"CFO","when":{"path":"/amount","op":"gt","value":10000},"rules":[{"from":["user:cfo@company.com"]}]}]}
            """));
        saved.Status.ShouldBeOneOf([200, 201], saved.Text);
        return await site.SignedInAsync($"{name}@company.com", "requester");
    }
}
