using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

public sealed class PeoplePageTests
{
    private const string Ann = "ann@example.com";
    private const string Bob = "bob@example.com";

    public static TheoryData<string> Databases => Providers;

    [Theory]
    [MemberData(nameof(Databases))]
    public async Task Operator_invites_edits_resets_and_deactivates_and_each_change_names_its_author(string provider)
    {
        await using var site = await StartAsync(provider);
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        using var bob = await site.JoinAsync(Bob, ["approver"], ["ops"]);
        (await ann.GetAsync("/people")).Text.ShouldSatisfyAllConditions(page => page.ShouldContain(Bob), page => page.ShouldContain("ops"), page => page.ShouldContain("Local"));
        (await ann.GetAsync("/people?q=nobody")).Text.ShouldNotContain(Bob);
        (await SubmitAsync(ann, "/people/invite", ("name", "<b>carl</b>"), ("roles", "approver"))).Text.ShouldNotContain("<b>carl");
        (await SubmitAsync(bob, "/people/edit", ("name", Bob), ("version", "1"), ("roles", "operator"))).Status.ShouldBe(403);

        var version = $"{await site.SqlAsync($"SELECT version FROM local_accounts WHERE name = 'user:{Bob}'")}";
        (await SubmitAsync(ann, "/people/edit", ("name", Bob), ("version", version), ("roles", "auditor"), ("groups", "legal"))).Status.ShouldBe(303);
        (await bob.GetAsync("/api/me")).Text.ShouldContain("""["auditor"],"groups":["group:legal"]""");
        (await SubmitAsync(ann, "/people/edit", ("name", Bob), ("version", version), ("roles", "approver"))).Status.ShouldBe(409, "the form is outdated");
        (await SubmitAsync(ann, "/people/reset", ("name", Bob))).Text.ShouldContain("/invite/");
        (await SubmitAsync(ann, "/people/deactivate", ("name", Bob))).Status.ShouldBe(303);
        (await bob.GetAsync("/api/me")).Status.ShouldBe(401);
        (await SignInAsync(bob, Bob, Password)).Status.ShouldBe(401);
        (await SubmitAsync(ann, "/people/deactivate", ("name", Ann))).Text.ShouldContain("your own account");

        var history = (await site.CallAsync(Operator, HttpMethod.Get, $"/api/people/{Bob}/export")).Json.GetProperty("account").GetProperty("history");
        history.EnumerateArray().Select(change => $"{change.GetProperty("type")} {change.GetProperty("by")}").Reverse().ShouldBe(
            ["invited user:op@example.com", $"activated user:{Bob}", $"edited user:{Ann}", $"reset-requested user:{Ann}", $"deactivated user:{Ann}"]);
    }

    [Theory]
    [MemberData(nameof(Databases))]
    public async Task Self_approval_sign_out_and_erasure_apply_to_a_local_account(string provider)
    {
        await using var site = await StartAsync(provider);
        using var bob = await site.JoinAsync(Bob);
        var own = "/api/approvals/" + (await bob.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Deploy" })).Json.GetProperty("id").GetString();
        (await bob.CallAsync(HttpMethod.Post, own + "/approve")).Json.GetProperty("code").GetString().ShouldBe("self-approval");
        (await bob.CallAsync(HttpMethod.Post, own + "/cancel")).Status.ShouldBe(200);

        (await site.CallAsync(Operator, HttpMethod.Post, $"/api/people/{Bob}/sign-out")).Status.ShouldBe(200);
        (await bob.GetAsync("/api/me")).Status.ShouldBe(401);

        (await site.CallAsync(Operator, HttpMethod.Post, $"/api/people/{Bob}/erase", new { reason = "Requested" })).Status.ShouldBe(200);
        (await site.SqlAsync("SELECT (SELECT count(*) FROM local_accounts) + (SELECT count(*) FROM account_changes)")).ShouldBe(0L);
        (await SignInAsync(bob, Bob, Password)).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Checklist_is_only_for_operators_and_disappears_when_every_step_is_done()
    {
        await using var receiver = await Channels.Tests.Slack.FakeSlack.StartAsync();
        await using var site = await StartAsync("sqlite", ("Channels:Slack:BotToken", Channels.Tests.Slack.FakeSlack.Token), ("Channels:Slack:BaseUrl", receiver.Url.ToString()));
        using var ann = await site.JoinAsync(Ann, ["operator", "approver", "requester"]);
        using var bob = await site.JoinAsync(Bob);
        (await bob.GetAsync("/")).Text.ShouldNotContain("data-checklist");
        (await SubmitAsync(ann, "/setup/policy")).Status.ShouldBe(303);
        var key = (await ann.CallAsync(HttpMethod.Post, "/api/keys", new { name = "ci", roles = (string[])["requester"] })).Json.GetProperty("key").GetString()!;
        (await ann.GetAsync("/")).Text.ShouldContain("data-checklist");

        (await SubmitAsync(ann, "/setup/test-message")).Status.ShouldBe(303);
        await Testing.Eventually.Async(() => receiver.CallsOf("chat.postMessage").Any());
        (await site.CallAsync(key, HttpMethod.Post, "/api/approvals", new { title = "My first request" })).Status.ShouldBe(201);
        foreach (var request in (await ann.GetAsync("/api/approvals/pending")).Json.GetProperty("items").EnumerateArray())
            (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{request.GetProperty("id")}/approve")).Status.ShouldBe(200);
        await Testing.Eventually.Async(async () => !(await ann.GetAsync("/")).Text.Contains("data-checklist", StringComparison.Ordinal));
    }
}
