using System.Text.RegularExpressions;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Review;
using Approvals.Host.Tests.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.Layout;

/// <summary>A new installation shows only what a small team needs.</summary>
[Collection(WithRequestPages.Name)]
[Trait("Tier", "CI")]
public sealed partial class FirstDayTests(SharedLocalSite shared)
{
    private readonly string job = Testing.Tokens.Create(Unique.Email("job"), ["requester"], []);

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
        var site = await shared.OnAsync("sqlite");
        var name = Unique.Email("ann");
        using var ann = await site.JoinAsync(name);
        var body = new { title = "Deploy", approvers = (string[])["user:" + name], context = new { command = "./deploy.sh" } };
        var path = "/approvals/" + (await site.CallAsync(job, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id");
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
        var site = await shared.OnAsync("sqlite");
        var name = Unique.Email("ben");
        using var olga = await site.JoinAsync(Unique.Email("olga"), ["operator"]);

        await LocalSite.SubmitAsync(olga, "/people/invite", [("name", name), .. roles.Split(' ').Select(role => ("roles", role))]);

        var people = (await site.CallAsync(LocalSite.Operator, HttpMethod.Get, "/api/people?limit=200")).Json.GetProperty("items");
        var ben = people.EnumerateArray().Single(person => person.GetProperty("name").ValueEquals("user:" + name));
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
        var site = await shared.OnAsync("sqlite");
        using var olga = await site.JoinAsync(Unique.Email("olga"), ["operator"]);
        await LocalSite.SubmitAsync(olga, "/people/invite", ("name", "b@example.com"), ("displayName", "Ben Okafor"), ("roles", "auditor"));

        (await olga.GetAsync("/history?q=Ben+Okafor")).Text.ShouldMatch("approver=user(:|%3A)b(@|%40)example.com");
    }

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Short_ID_finds_only_a_request_that_the_caller_may_read(string provider)
    {
        var site = await shared.OnAsync(provider);
        var body = new { title = "Deploy", approvers = (string[])["user:ann@example.com"] };
        var id = (await site.CallAsync(job, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id").GetString()!;
        var path = "/api/approvals/ids?endsWith=" + id[^8..].ToUpperInvariant();

        (await site.CallAsync(job, HttpMethod.Get, path)).Text.ShouldBe($$"""{"items":["{{id}}"]}""");
        var stranger = Testing.Tokens.Create("eve", ["requester"], []);
        (await site.CallAsync(stranger, HttpMethod.Get, path)).Text.ShouldBe("""{"items":[]}""");
        (await site.CallAsync(job, HttpMethod.Get, "/api/approvals/ids?endsWith=%25")).Status.ShouldBe(400);
    }

    private static List<string> SidebarOf(string page) => [.. SidebarLink().Matches(page).Select(link => link.Groups["label"].Value)];

    [GeneratedRegex(
        "<a class=\"nav-link\".*?<span>(?<label>[^<]+)</span>", RegexOptions.Singleline | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex SidebarLink();
}
