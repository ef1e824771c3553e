using System.Text.RegularExpressions;
using Approvals.Host.Tests.Accounts;
using Approvals.Testing;

namespace Approvals.Host.Tests.Layout;

/// <summary>A new installation shows only what a small team needs.</summary>
[Trait("Tier", "CI")]
public sealed partial class FirstDayTests
{
    private static readonly string Job = Tokens.Create("job@example.com", ["requester"], []);

    [Fact]
    public async Task Navigation_is_short_and_shows_allowances_once_a_policy_offers_them()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var member = await site.JoinAsync("ann@example.com");
        using var administrator = await site.JoinAsync("olga@example.com", ["requester", "approver", "operator"]);

        SidebarOf((await member.GetAsync("/")).Text).ShouldBe(["Inbox", "My requests", "History"]);
        SidebarOf((await administrator.GetAsync("/")).Text).Count.ShouldBe(8);
        (await administrator.GetAsync("/keys")).Text.ShouldNotContain("href=\"/agents\"");
        (await administrator.GetAsync("/people")).Text.ShouldContain("href=\"/groups\"");
        var policy = new { allowance = new { sameAs = (string[])["/command"], uses = 5, forMs = 60_000 } };
        (await site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/agents", policy)).Status.ShouldBeLessThan(300);

        await Eventually.Async(async () => SidebarOf((await member.GetAsync("/")).Text).Count == 4);
        (await administrator.GetAsync("/policies")).Text.ShouldContain("href=\"/allowances\"");
    }

    [Fact]
    public async Task Simple_request_says_each_thing_once()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var ann = await site.JoinAsync("ann@example.com");
        var body = new { title = "Deploy", approvers = (string[])["user:ann@example.com"], context = new { command = "./deploy.sh" } };
        var path = "/approvals/" + (await site.CallAsync(Job, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id");
        await LocalSite.SubmitAsync(ann, path + "/approve", ("confirmed", "yes"));

        var page = (await ann.GetAsync(path)).Text;

        page.ShouldContain("Approved by");
        page.Split("</span> approved").Length.ShouldBe(2);
        string[] routine = ["characters", "The request was approved", "invited by"];
        routine.Where(page.Contains).ShouldBeEmpty();
        (await ann.GetAsync(path + "/timeline")).Text.ShouldContain("The request was approved");
    }

    [Theory]
    [InlineData("requester approver")]
    [InlineData("requester approver operator")]
    [InlineData("auditor")]
    public async Task Invitation_gives_the_checked_roles(string roles)
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var olga = await site.JoinAsync("olga@example.com", ["operator"]);

        await LocalSite.SubmitAsync(
            olga, "/people/invite", [("name", "ben@example.com"), .. roles.Split(' ').Select(role => ("roles", role))]);

        var people = (await site.CallAsync(LocalSite.Operator, HttpMethod.Get, "/api/people")).Json.GetProperty("items").EnumerateArray();
        var ben = people.Single(person => person.GetProperty("name").ValueEquals("user:ben@example.com"));
        ben.GetProperty("roles").EnumerateArray().Select(role => role.GetString()).ShouldBe(roles.Split(' '), ignoreOrder: true);
    }

    [Fact]
    public async Task Sign_in_page_mentions_the_setup_link_only_before_setup()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var olga = site.Host.Visitor();
        using var visitor = site.Host.Visitor();
        var link = (await site.Invitations.IssueSetupLinkAsync(default))!.Path;
        (await visitor.GetAsync("/sign-in")).Text.ShouldContain("Setting up a new server?");

        await LocalSite.SubmitAsync(olga, link, ("name", "olga@example.com"), ("password", LocalSite.Password));

        (await visitor.GetAsync("/sign-in")).Text.ShouldNotContain("Setting up a new server?");
    }

    [Fact]
    public async Task History_finds_a_person_by_full_name()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var olga = await site.JoinAsync("olga@example.com", ["operator"]);
        await LocalSite.SubmitAsync(olga, "/people/invite", ("name", "b@example.com"), ("displayName", "Ben Okafor"), ("roles", "auditor"));

        (await olga.GetAsync("/history?q=Ben+Okafor")).Text.ShouldMatch("approver=user(:|%3A)b(@|%40)example.com");
    }

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Short_ID_finds_only_a_request_that_the_caller_may_read(string provider)
    {
        await using var site = await LocalSite.StartAsync(provider);
        var body = new { title = "Deploy", approvers = (string[])["user:ann@example.com"] };
        var id = (await site.CallAsync(Job, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id").GetString()!;
        var path = "/api/approvals/ids?endsWith=" + id[^8..].ToUpperInvariant();

        (await site.CallAsync(Job, HttpMethod.Get, path)).Text.ShouldBe($$"""{"items":["{{id}}"]}""");
        (await site.CallAsync(Tokens.Create("eve", ["requester"], []), HttpMethod.Get, path)).Text.ShouldBe("""{"items":[]}""");
        (await site.CallAsync(Job, HttpMethod.Get, "/api/approvals/ids?endsWith=%25")).Status.ShouldBe(400);
    }

    private static List<string> SidebarOf(string page) => [.. SidebarLink().Matches(page).Select(link => link.Groups["label"].Value)];

    [GeneratedRegex(
        "<a class=\"nav-link\".*?<span>(?<label>[^<]+)</span>", RegexOptions.Singleline | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex SidebarLink();
}
