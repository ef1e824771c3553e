using System.Net;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Review;

/// <summary>Two approvers who use the request page, where the first changes a default.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class FixedInputTests(SharedBrowserTestHost shared)
{
    private const string Ann = "ann-fixed@company.com";
    private const string Bob = "bob-fixed@company.com";

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Second_approver_sees_the_first_values_as_facts_and_confirms_them()
    {
        using var bob = await site.SignedInAsync(Bob, "approver");
        var id = await AskAsync();
        await ApproveAsAnnAsync(id);

        var page = (await bob.GetAsync($"/approvals/{id}/approve")).Text;

        WebUtility.HtmlDecode(page).ShouldMatch(@"which an earlier approver chose:[\s\S]*Amount: 200[\s\S]*Notify: No");
        page.ShouldNotContain("name=\"input.amount\"");
        (await PostAsync(bob, id, page)).Status.ShouldBe(303);
        var decision = (await bob.GetAsync("/api/approvals/" + id)).Json.GetProperty("decision");
        decision.GetProperty("inputs").GetRawText().ShouldBe("""{"amount":200,"notify":false}""");
        WebUtility.HtmlDecode((await bob.GetAsync("/approvals/" + id)).Text).ShouldMatch("Approved with <bdi>Amount: 200; Notify: No");
    }

    [Fact]
    public async Task Form_that_was_opened_before_the_first_vote_is_shown_again_with_the_fixed_values()
    {
        using var bob = await site.SignedInAsync(Bob, "approver");
        var id = await AskAsync();
        var prefilled = (await bob.GetAsync($"/approvals/{id}/approve")).Text;
        await ApproveAsAnnAsync(id);

        var refused = await PostAsync(bob, id, prefilled);

        refused.Status.ShouldBe(409);
        WebUtility.HtmlDecode(refused.Text).ShouldContain("An earlier approval fixed other values (Amount: 200, Notify: No)");
        (await bob.GetAsync("/api/approvals/" + id)).Json.GetProperty("status").GetString().ShouldBe("pending");
    }

    [Fact]
    public async Task Page_tells_an_unused_approval_from_a_started_one_and_a_late_revocation()
    {
        using var ci = await site.SignedInAsync("ci-fixed@company.com", "requester");
        using var bob = await site.SignedInAsync(Bob, "approver");
        var id = await AskAsync();
        await ApproveAsAnnAsync(id);
        (await bob.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        (await bob.GetAsync("/approvals/" + id)).Text.ShouldContain("No start has been reported.");

        (await ci.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/collect")).Status.ShouldBe(200);
        (await bob.GetAsync("/approvals/" + id)).Text.ShouldMatch("<p data-started>Started <time");

        var revoked = await bob.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/revoke", new { reason = "Wrong customer." });
        revoked.Json.GetProperty("collectedAt").GetString().ShouldNotBeNull();
        (await bob.GetAsync("/approvals/" + id)).Text.ShouldContain("The action had already started.");

        (await ci.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/result", new { outcome = "succeeded" })).Status.ShouldBe(200);
        (await bob.GetAsync("/approvals/" + id)).Text.ShouldContain("The revocation came too late");
    }

    private static Task<BrowserResponse> PostAsync(BrowserClient person, string id, string page) =>
        PostAsync(person, id, FormFields.Of(page, $"/approvals/{id}/approve"));

    private static Task<BrowserResponse> PostAsync(BrowserClient person, string id, IEnumerable<(string, string)> fields) =>
        person.PostFormAsync($"/approvals/{id}/approve", [.. fields], ("Sec-Fetch-Site", "same-origin"));

    private async Task ApproveAsAnnAsync(string id)
    {
        using var ann = await site.SignedInAsync(Ann, "approver");
        var address = $"/approvals/{id}/approve";
        var fields = FormFields.Of((await ann.GetAsync(address)).Text, address).With(("input.amount", "200"));
        (await PostAsync(ann, id, fields.Where(field => field.Item1 != "input.notify"))).Status.ShouldBe(303);
    }

    private async Task<string> AskAsync()
    {
        using var ci = await site.SignedInAsync("ci-fixed@company.com", "requester");
        var asked = await ci.CallAsync(HttpMethod.Post, "/api/approvals", new
        {
            title = "Refund",
            approvers = new[] { "user:" + Ann, "user:" + Bob },
            requireMinApprovers = 2,
            inputs = new[]
            {
                new { name = "amount", label = "Amount", type = "number", @default = "5000" },
                new { name = "notify", label = "Notify", type = "boolean", @default = "true" },
            },
        });
        return asked.Json.GetProperty("id").GetString()!;
    }
}
