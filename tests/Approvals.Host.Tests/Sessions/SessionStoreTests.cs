using System.Net;
using Approvals.Application.Callers;
using Approvals.Application.Sessions;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Http.Authentication.Sessions;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Sessions;

/// <summary>Sessions in the database: on every node, after a restart, and for the people whose sessions they are.</summary>
[Trait("Tier", "CI")]
public sealed class SessionStoreTests(OwnBrowserTestHost shared) : IClassFixture<OwnBrowserTestHost>
{
    private string Ann { get; } = Unique.Name("ann");

    private string Bob { get; } = Unique.Name("bob");

    [Fact]
    public async Task Session_works_on_every_node_and_after_a_restart()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var second = BrowserTestHost.StartOn(database);
        BrowserClient elsewhere;
        await using (var first = BrowserTestHost.StartOn(database))
        {
            using var ann = await first.SignedInAsync(Ann);
            elsewhere = CopyOf(ann, first, second);
            (await elsewhere.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        }

        (await elsewhere.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        await using var restarted = BrowserTestHost.StartOn(database);
        using var after = CopyOf(elsewhere, second, restarted);
        (await after.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        elsewhere.Dispose();
    }

    [Fact]
    public async Task Renewal_under_way_does_not_store_a_session_again_after_its_person_was_signed_out()
    {
        var site = shared.Site;
        using var ann = await site.SignedInAsync(Ann);
        var key = SessionsOn((await ann.GetAsync("/settings")).Text).ShouldHaveSingleItem();
        var tickets = site.Services.GetRequiredService<SessionTickets>();
        var request = RequestWith(site, ann.Cookies.GetCookies(site.Url)["approvals"]!.Value);
        var ticket = (await tickets.RetrieveAsync(key, request, default)).ShouldNotBeNull();

        await site.Services.GetRequiredService<SignOuts>().SignOutAsync(Principal.User(Ann), key: null, default);
        await tickets.RenewAsync(key, ticket, request, default);

        (await site.Services.GetRequiredService<ISessionStore>().FindAsync(Guid.Parse(key), default)).ShouldBeNull();
    }

    [Fact]
    public async Task Cookie_of_one_person_never_becomes_that_of_the_next_at_the_same_browser()
    {
        var site = shared.Site;
        using var browser = await site.SignedInAsync(Ann);
        using var copy = CopyOf(browser, site, site);
        (await browser.SignInAsync(Bob)).Status.ShouldBe(303);
        (await browser.GetAsync("/settings")).Text.ShouldContain(Bob);
        (await copy.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Unused_session_ends_and_an_open_page_is_no_use()
    {
        await using var site = BrowserTestHost.Start(("Auth:IdleTimeout", "30m"));
        using var ann = await site.SignedInAsync(Ann);
        site.AdvanceClock(TimeSpan.FromMinutes(20));
        (await ann.GetAsync("/")).Status.ShouldBe(200);
        site.AdvanceClock(TimeSpan.FromMinutes(45));
        (await ann.GetAsync("/", ("X-Fragment", "1"), ("X-Background", "1"))).Status.ShouldBe(200, "it was used 25 minutes ago");
        site.AdvanceClock(TimeSpan.FromMinutes(51));
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
        site.AdvanceClock(TimeSpan.Zero);
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(401, "it has ended for good");
    }

    [Fact]
    public async Task Person_sees_the_own_sessions_and_ends_each_of_them()
    {
        var site = shared.Site;
        using var here = await site.SignedInAsync(Ann);
        using var there = site.Visitor();
        await there.PostFormAsync(
            "/sign-in", [await there.FormTokenAsync(), ("name", Ann), ("roles", "approver")],
            ("Sec-Fetch-Site", "same-origin"), ("User-Agent", "Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:140.0) Gecko/20100101 Firefox/140.0"));
        using var bob = await site.SignedInAsync(Bob);

        var page = (await here.GetAsync("/settings")).Text;
        page.ShouldContain("Firefox, Windows");
        page.ShouldContain("This browser</span>", Case.Sensitive);
        SessionsOn(page).Count.ShouldBe(2);
        var other = SessionsOn((await bob.GetAsync("/settings")).Text).ShouldHaveSingleItem();
        var token = await here.FormTokenAsync("/settings");
        (await here.PostFormAsync("/settings/sessions/end", [token, ("id", other)], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
        (await bob.GetAsync("/api/approvals/pending")).Status.ShouldBe(200, "the session is Bob's");

        var wanted = SessionsOn(page.Split("<tr").Single(item => item.Contains("Firefox, Windows", StringComparison.Ordinal))).Single();
        (await here.PostFormAsync("/settings/sessions/end", [token, ("id", wanted)], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
        (await there.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
        (await here.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        SessionsOn((await here.GetAsync("/settings")).Text).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Form_that_one_person_opened_and_another_sends_votes_for_nobody_and_says_so()
    {
        var site = shared.Site;
        using var ci = await site.SignedInAsync(Unique.Name("ci"));
        string[] approvers = ["user:" + Ann, "user:" + Bob];
        var asked = await ci.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Deploy", approvers });
        var page = $"/approvals/{asked.Json.GetProperty("id").GetString()}";
        using var browser = await site.SignedInAsync(Ann);
        var form = FormFields.Of((await browser.GetAsync(page)).Text, page + "/decide");
        (await browser.SignInAsync(Bob)).Status.ShouldBe(303);

        var answer = await browser.PostFormAsync(page + "/approve", [.. form, ("confirmed", "yes"), ("comment", "Fine.")], ("Sec-Fetch-Site", "same-origin"));
        answer.Status.ShouldBe(400);
        answer.Text.ShouldContain("now signed in as " + Bob);
        answer.Text.ShouldContain("You opened this page as " + Ann);
        (await ci.GetAsync("/api" + page)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);
    }

    private static IReadOnlyList<string> SessionsOn(string page) =>
        [.. page.Split("/settings/sessions/end").Skip(1).Select(form => form.Split("name=\"id\" value=\"")[1].Split('"')[0])];

    private static DefaultHttpContext RequestWith(BrowserTestHost site, string cookie)
    {
        var context = new DefaultHttpContext { RequestServices = site.Services };
        context.Request.Headers.Cookie = "approvals=" + cookie;
        return context;
    }

    private static BrowserClient CopyOf(BrowserClient browser, BrowserTestHost from, BrowserTestHost to)
    {
        var copy = to.Visitor();
        copy.Cookies.Add(to.Url, new CookieCollection { browser.Cookies.GetCookies(from.Url) });
        return copy;
    }
}
