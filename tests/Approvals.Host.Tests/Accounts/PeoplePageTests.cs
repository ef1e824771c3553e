using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
[Collection(WithLocalSite.Name)]
public sealed class PeoplePageTests(SharedLocalSite shared)
{
    public static TheoryData<string> Databases => Providers;

    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    [MatrixTheory]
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
        (await FollowAsync(ann, await SubmitAsync(ann, "/people/reset", ("name", Bob)))).Text.ShouldContain("/invite/");
        (await SubmitAsync(ann, "/people/deactivate", ("name", Bob))).Status.ShouldBe(303);
        (await bob.GetAsync("/api/me")).Status.ShouldBe(401);
        (await SignInAsync(bob, Bob, Password)).Status.ShouldBe(401);
        (await SubmitAsync(ann, "/people/deactivate", ("name", Ann))).Text.ShouldContain("your own account");

        var history = (await site.CallAsync(Operator, HttpMethod.Get, $"/api/people/{Bob}/export")).Json.GetProperty("account").GetProperty("history");
        history.EnumerateArray().Select(change => $"{change.GetProperty("type")} {change.GetProperty("by")}").Reverse().ShouldBe(
            ["invited user:op@example.com", $"activated user:{Bob}", $"edited user:{Ann}", $"reset-requested user:{Ann}", $"deactivated user:{Ann}"]);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Self_approval_sign_out_and_erasure_apply_to_a_local_account(string provider)
    {
        var site = await shared.OnAsync(provider);
        const string Rows = "SELECT (SELECT count(*) FROM local_accounts) + (SELECT count(*) FROM account_changes)";
        var rowsWithoutBob = await site.SqlAsync(Rows);
        using var bob = await site.JoinAsync(Bob);
        var own = "/api/approvals/" + (await bob.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Deploy" })).Json.GetProperty("id").GetString();
        (await bob.CallAsync(HttpMethod.Post, own + "/approve")).Json.GetProperty("code").GetString().ShouldBe("self-approval");
        (await bob.CallAsync(HttpMethod.Post, own + "/cancel")).Status.ShouldBe(200);

        (await site.CallAsync(Operator, HttpMethod.Post, $"/api/people/{Bob}/sign-out")).Status.ShouldBe(200);
        (await bob.GetAsync("/api/me")).Status.ShouldBe(401);

        (await site.CallAsync(Operator, HttpMethod.Post, $"/api/people/{Bob}/erase", new { reason = "Requested" })).Status.ShouldBe(200);
        (await site.SqlAsync(Rows)).ShouldBe(rowsWithoutBob);
        (await SignInAsync(bob, Bob, Password)).Status.ShouldBe(401);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Full_name_is_stored_from_the_invitation_and_the_account_form(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        var refused = await SubmitAsync(ann, "/people/invite", ("name", Bob), ("displayName", Ann));
        refused.Status.ShouldBe(422);
        refused.Text.ShouldContain("not an email address");

        (await SubmitAsync(ann, "/people/invite", ("name", Bob), ("displayName", " Bob Stone "))).Status.ShouldBe(303);
        await site.InviteAsync(Bob);
        (await site.FullNameAsync(Bob)).ShouldBe("Bob Stone");
        (await SubmitAsync(ann, "/people/edit", ("name", Bob), ("version", "1"), ("displayName", "Robert Stone"))).Status.ShouldBe(303);
        (await SubmitAsync(ann, "/people/edit", ("name", Bob), ("version", "2"), ("roles", "auditor"))).Status.ShouldBe(303);
        (await site.FullNameAsync(Bob)).ShouldBe("Robert Stone");
        var export = await site.CallAsync(Operator, HttpMethod.Get, $"/api/people/{Bob}/export");
        export.Json.GetProperty("account").GetProperty("displayName").GetString().ShouldBe("Robert Stone");
        (await SubmitAsync(ann, "/people/edit", ("name", Bob), ("version", "3"), ("displayName", ""))).Status.ShouldBe(303);
        (await site.FullNameAsync(Bob)).ShouldBeNull();
    }

    [Fact]
    public async Task Reloading_the_page_with_a_new_link_keeps_the_link_valid_and_no_other_operator_sees_it()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        var created = await SubmitAsync(ann, "/people/invite", ("name", Bob), ("roles", "approver"));
        var page = await FollowAsync(ann, created);
        page.Header("Cache-Control").ShouldBe("no-store");
        var link = page.Text.Substring(page.Text.IndexOf("/invite/", StringComparison.Ordinal), 48);
        created.Header("Set-Cookie")!.ShouldNotContain(link[^40..]);
        (await FollowAsync(ann, created)).Text.ShouldContain(link);

        // Another operator signs in on the same browser.
        (await SubmitAsync(ann, await site.InviteAsync(Unique.Name("carl"), ["operator"]), ("password", Password))).Status.ShouldBe(303);
        (await FollowAsync(ann, created)).Text.ShouldNotContain(link);

        using var bob = site.Host.Visitor();
        (await bob.SendAsync(HttpMethod.Head, link, null)).Status.ShouldBe(200);
        (await bob.GetAsync(link, ("Sec-Purpose", "prefetch"))).Status.ShouldBe(200);
        (await SubmitAsync(bob, link, ("password", Password))).Status.ShouldBe(303);
    }

    [Fact]
    public async Task Row_lists_every_group_and_its_menu_acts_on_that_person()
    {
        await using var site = await StartAsync("sqlite");
        using var zoe = await site.JoinAsync("zoe@example.com", ["operator"]);
        using var bob = await site.JoinAsync(Bob, ["approver"], ["ops", "legal", "finance"]);

        var list = await zoe.GetAsync("/people");
        list.VisibleText().ShouldContain($"finance and 2 more Groups of {Bob} finance legal ops");
        list.Text.ShouldContain($"href=\"/people/data?name={Bob}\"");
        var data = await zoe.GetAsync("/people/data?name=" + Bob);
        data.Text.ShouldNotContain("nextCursor");
        (await zoe.SubmitAsync(data, "/people/export")).Header("Location").ShouldBe($"/api/people/{Uri.EscapeDataString(Bob)}/export");

        (await zoe.SubmitAsync(list, "/people/sign-out")).VisibleText().ShouldContain($"{Bob} has been signed out.");
        (await bob.GetAsync("/api/me")).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Checklist_is_only_for_operators_and_disappears_when_every_step_is_done()
    {
        await using var receiver = await Channels.Tests.Slack.FakeSlack.StartAsync();
        await using var site = await StartAsync("sqlite", ("Channels:Slack:BotToken", Channels.Tests.Slack.FakeSlack.Token), ("Channels:Slack:BaseUrl", receiver.Url.ToString()));
        using var ann = await site.JoinAsync(Ann, ["operator", "approver", "requester"]);
        using var bob = await site.JoinAsync("bob@example.com", groups: ["security"]);
        (await bob.GetAsync("/")).Text.ShouldNotContain("data-checklist");
        (await ann.CallAsync(HttpMethod.Put, "/api/policies/deploy", new { requesters = new[] { "service:ci" } })).Status.ShouldBe(201);
        var key = (await ann.CallAsync(HttpMethod.Post, "/api/keys", new { name = "ci", roles = (string[])["requester"] })).Json.GetProperty("key").GetString()!;
        var checklist = (await ann.GetAsync("/")).Text;
        checklist.ShouldContain("Channels__Email__Host=smtp.example.com");
        checklist.ShouldNotContain("Channels__Slack__BotToken");
        checklist.ShouldContain("<option value=\"group:security\"");

        (await SubmitAsync(ann, "/setup/test-message", ("approver", "group:"))).Status.ShouldBe(400);
        (await SubmitAsync(ann, "/setup/test-message", ("approver", "group:security"))).Status.ShouldBe(303);
        await Testing.Eventually.Async(() => receiver.CallsOf("chat.postMessage").Any());
        receiver.CallsOf("chat.postMessage").Single().Body.GetProperty("channel").GetString().ShouldBe("D0BOB");
        var deployment = await site.CallAsync(key, HttpMethod.Post, "/api/approvals", new { title = "Deploy", concurrency = "shop" });
        deployment.Status.ShouldBe(201);
        foreach (var request in (await bob.GetAsync("/api/approvals/pending")).Json.GetProperty("items").EnumerateArray())
            (await bob.CallAsync(HttpMethod.Post, $"/api/approvals/{request.GetProperty("id")}/approve")).Status.ShouldBe(200);
        (await ann.GetAsync("/")).Text.ShouldContain("data-checklist");
        (await site.CallAsync(key, HttpMethod.Post, $"/api/approvals/{deployment.Json.GetProperty("id")}/start")).Status.ShouldBe(200);
        await Testing.Eventually.Async(async () => !(await ann.GetAsync("/")).Text.Contains("data-checklist", StringComparison.Ordinal));
    }
}
