using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>A change that was proposed on a page is applied as soon as it is approved.</summary>
[Trait("Tier", "CI")]
public sealed class AutomaticApplyTests(AdminSite admin) : IClassFixture<AdminSite>
{
    private const string Applied = "This change was applied";

    [Fact]
    public async Task Ten_invitations_are_sent_when_they_are_approved()
    {
        using var ida = await admin.JoinAsync("ida@example.com");
        var names = Enumerable.Range(0, 10).Select(number => $"new{number}@example.com").ToList();
        var pages = new List<string>();
        foreach (var name in names)
            pages.Add(await ProposeAsync(ida, "/people/invite", ("name", name), ("roles", "approver")));
        (await ida.GetAsync(pages[0])).VisibleText().ShouldContain("applied as soon as it's approved");

        foreach (var page in pages)
            await admin.ApproveAsync("/api" + page);

        foreach (var name in names)
            (await admin.Mailbox.NextWithoutAnnouncementsAsync()).To.ShouldBe(name);
        foreach (var page in pages)
            await ShowsAsync(ida, page, Applied);
        (await admin.ReadAsync("/api" + pages[0])).GetProperty("collectedAt").GetString().ShouldNotBeNull();
    }

    [Fact]
    public async Task Adding_one_person_to_two_groups_are_independent_changes()
    {
        using var jo = await admin.JoinAsync("jo@example.com");
        await ApplyAsync(jo, await ProposeAsync(jo, "/groups", ("name", "red")), await ProposeAsync(jo, "/groups", ("name", "blue")));
        var red = await ProposeAsync(jo, "/groups/add", ("group", "red"), ("name", "jo@example.com"));
        var blue = await ProposeAsync(jo, "/groups/add", ("group", "blue"), ("name", "jo@example.com"));

        await ApplyAsync(jo, red, blue);

        (await jo.GetAsync("/api/me")).Text.ShouldSatisfyAllConditions(me => me.ShouldContain(":red"), me => me.ShouldContain(":blue"));
    }

    [Fact]
    public async Task Logins_are_set_when_the_change_is_approved()
    {
        const string Page = "/people/edit?name=max@example.com";
        using var max = await admin.JoinAsync("max@example.com");
        var proposal = await ProposeAsync(max, "/people/logins", ("name", "max@example.com"), ("logins", "max-acme"));
        (await max.GetAsync(Page)).Text.ShouldNotContain("max-acme");

        await ApplyAsync(max, proposal);

        (await max.GetAsync(proposal)).VisibleText().ShouldContain("Change the logins of max@example.com");
        (await max.GetAsync(Page)).Text.ShouldContain("max-acme");
    }

    [Fact]
    public async Task One_approval_covers_an_invitation_with_its_login_and_manager()
    {
        const string Page = "/people/edit?name=uma@example.com";
        using var max = await admin.JoinAsync("max@example.com");
        var proposal = await ProposeAsync(
            max, "/people/invite", ("name", "uma@example.com"), ("logins", "uma-acme"), ("manager", "max@example.com"));
        (await max.GetAsync(Page)).Status.ShouldBe(404);
        (await max.TextAsync(proposal)).ShouldMatch("manager.*max@example.com.*uma-acme");

        await ApplyAsync(max, proposal);

        (await admin.Mailbox.NextWithoutAnnouncementsAsync()).To.ShouldBe("uma@example.com");
        var form = (await max.GetAsync(Page)).Text;
        form.ShouldContain("name=\"logins\" value=\"uma-acme\"");
        form.ShouldContain("name=\"manager\" value=\"max@example.com\"");
    }

    [Fact]
    public async Task One_approval_covers_the_roles_and_logins_of_a_form()
    {
        const string Page = "/people/edit?name=vic@example.com";
        using var max = await admin.JoinAsync("max@example.com");
        (await admin.JoinAsync("vic@example.com")).Dispose();
        var saved = await max.SubmitAsync(await max.GetAsync(Page), "/people/edit", ("roles", "auditor"), ("logins", "vic-acme"));
        (await max.GetAsync(Page)).Text.ShouldNotContain("vic-acme");

        await ApplyAsync(max, saved.Header("Location")!);

        (await max.TextAsync("/people?q=vic")).ShouldMatch("vic-acme.*Auditor");
    }

    [Fact]
    public async Task Change_that_another_change_has_overtaken_is_not_applied_or_proposed_again()
    {
        using var max = await admin.JoinAsync("max@example.com");
        (await admin.JoinAsync("ned@example.com")).Dispose();
        var version = $"{await admin.Site.SqlAsync("SELECT version FROM local_accounts WHERE name = 'user:ned@example.com'")}";
        var first = await ProposeAsync(max, "/people/edit", ("name", "ned@example.com"), ("version", version), ("roles", "auditor"));
        var second = await ProposeAsync(max, "/people/edit", ("name", "ned@example.com"), ("version", version), ("roles", "approver"));
        await ApplyAsync(max, first);
        var proposals = await admin.Site.SqlAsync("SELECT count(*) FROM admin_requests");

        await admin.ApproveAsync("/api" + second);

        await ShowsAsync(max, second, "have changed since this change was proposed");
        (await admin.Site.SqlAsync("SELECT count(*) FROM admin_requests")).ShouldBe(proposals);
    }

    [Fact]
    public async Task Change_from_the_api_waits_for_its_caller()
    {
        using var pat = await admin.JoinAsync("pat@example.com");
        var request = await admin.ApproveAsync(RequestOf(await admin.PutPolicyAsync("waiting", min: 1)));

        // The server applies changes in the order in which they were proposed.
        await ApplyAsync(pat, await ProposeAsync(pat, "/groups", ("name", "later")));

        (await admin.Site.CallAsync(Olga, HttpMethod.Get, "/api/policies/waiting")).Status.ShouldBe(404);
        await ShowsAsync(pat, request["/api".Length..], "hasn't been applied. Its proposer can apply it, unless");
    }

    [Fact]
    public async Task Policy_is_deleted_when_the_deletion_is_approved()
    {
        using var del = await admin.JoinAsync("del@example.com");
        await admin.ApproveAndApplyAsync(await admin.PutPolicyAsync("retired", min: 1));
        (await del.TextAsync("/policies/retired/delete")).ShouldContain("Request approval");
        var proposal = await ProposeAsync(del, "/policies/retired/delete", ("version", "1"));
        (await del.GetAsync("/api/policies/retired")).Status.ShouldBe(200);

        await ApplyAsync(del, proposal);

        (await del.GetAsync("/api/policies/retired")).Status.ShouldBe(404);
    }

    [Fact]
    public async Task Result_of_an_erasure_says_what_it_did_and_what_is_left_without_running_it_again()
    {
        const string Name = "gone@example.com";
        using var eve = await admin.JoinAsync("eraser@example.com");
        using var gone = await admin.JoinAsync(Name);
        var key = await ProposeAsync(gone, "/keys", ("name", "left-behind"), ("roles", "requester"));
        await admin.ApproveAsync("/api" + key);
        (await LocalSite.SubmitAsync(gone, key + "/apply")).Status.ShouldBe(200);
        await admin.PostAsync(LocalSite.Operator, await admin.Site.AskAsync("user:" + Name) + "/cancel");
        var pending = await admin.Site.AskAsync("user:" + Name, "user:other@example.com");
        var proposal = await ProposeAsync(eve, "/people/erase", ("name", Name), ("reason", "Asked"), ("confirmed", "yes"));
        await ApplyAsync(eve, proposal);
        var result = proposal + "/erasure";
        await ShowsAsync(eve, result, "The person was removed from");
        var entries = await CountEntriesAsync();

        var page = await eve.GetAsync(result);

        (await eve.GetAsync(proposal)).Text.ShouldContain($"href=\"{result}\"");
        page.VisibleText().ShouldContain("The person was removed from 3 requests.");
        page.Text.ShouldMatch($"href=\"{pending["/api".Length..]}\"[^>]*>Deploy<");
        page.VisibleText().ShouldContain("API key left-behind");
        page.VisibleText().ShouldNotContain("Run the erasure again", Case.Sensitive);
        (await CountEntriesAsync()).ShouldBe(entries);

        await admin.PostAsync(LocalSite.Operator, pending + "/cancel");
        page = await eve.GetAsync(result);
        page.VisibleText().ShouldContain("1 decided request still mentions the person.");
        var repeated = await LocalSite.FollowAsync(eve, await eve.SubmitAsync(page, proposal + "/apply"));
        repeated.VisibleText().ShouldContain("The person was removed from 4 requests.");

        Task<object?> CountEntriesAsync() => admin.Site.SqlAsync("SELECT count(*) FROM admin_log WHERE type = 'person.erased'");
    }

    private async Task ApplyAsync(BrowserClient browser, params string[] pages)
    {
        foreach (var page in pages)
        {
            await admin.ApproveAsync("/api" + page);
            await ShowsAsync(browser, page, Applied);
        }
    }
}
