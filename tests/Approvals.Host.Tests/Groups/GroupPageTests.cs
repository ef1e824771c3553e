using System.Net;
using System.Text.RegularExpressions;
using Approvals.Channels.Tests.Slack;
using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Groups;

[Trait("Tier", "CI")]
public sealed partial class GroupPageTests
{
    private const string Ann = "ann@example.com";
    private const string Bob = "bob@example.com";
    private const string Security = "/groups/members?group=security";

    public static TheoryData<string> Databases => Providers;

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Operator_creates_fills_empties_and_deletes_a_local_group(string provider)
    {
        await using var site = await StartAsync(provider);
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        using var bob = await site.JoinAsync(Bob, ["approver"], ["ops"]);
        await site.CallAsync(Operator, HttpMethod.Put, "/api/policies/deploy", new { approvers = new[] { "group:security" } });
        (await ann.TextAsync("/groups")).ShouldMatch("these groups have no known members: security in deploy");

        var invalid = await SubmitAsync(ann, "/groups", ("name", "a\u200bb"));
        invalid.Status.ShouldBe(422);
        invalid.Text.ShouldMatch("<dialog id=\"new-group\"[^>]* open");
        (await SubmitAsync(ann, "/groups", ("name", "group:Security"))).Status.ShouldBe(303);
        (await GroupsAsync(ann)).ShouldBe(["group:ops local 1", "group:security local 0"]);

        (await ChangeAsync(ann, "add", "security", "bbo@example.com")).VisibleText().ShouldContain($"Did you mean {Bob}?");
        (await ChangeAsync(ann, "add", "security", Bob)).Status.ShouldBe(303);
        (await bob.GetAsync("/api/me")).Text.ShouldContain("group:security");
        (await ann.TextAsync(Security)).ShouldMatch($@"Members \(1\).* {Bob} .*Policies deploy Approver");
        (await ann.TextAsync("/groups")).ShouldNotContain("no known members");
        (await ann.TextAsync("/people/account?name=" + Bob)).ShouldMatch("Account edited.* ops, security");
        (await ChangeAsync(ann, "delete", "security")).VisibleText().ShouldContain("Remove all members");

        (await ChangeAsync(ann, "remove", "security", Bob)).Status.ShouldBe(303);
        (await ChangeAsync(ann, "remove", "ops", Bob)).Status.ShouldBe(303);
        (await bob.GetAsync("/api/me")).Json.GetProperty("groups").GetArrayLength().ShouldBe(0);
        (await ChangeAsync(ann, "delete", "security")).Status.ShouldBe(303);
        (await GroupsAsync(ann)).ShouldBe(["group:ops local 0"]);

        site.Host.AdvanceClock(TimeSpan.FromMinutes(11));
        (await ChangeAsync(ann, "add", "ops", Bob)).Status.ShouldBe(403);
        (await GroupsAsync(ann)).ShouldBe(["group:ops local 0"]);
    }

    [Fact]
    public async Task Directory_group_is_paged_and_read_only_and_the_lists_are_paged_too()
    {
        await using var site = await StartAsync("sqlite", ("Auth:Scim:Token", ScimClient.Token), ("Auth:Local:Enabled", "true"));
        using var http = new HttpClient { BaseAddress = site.Host.Url };
        var directory = new ScimClient(http);
        var names = Enumerable.Range(100, 51).Select(number => $"user{number}@example.com").ToList();
        await directory.AddAsync(
            await directory.CreateGroupAsync("security"), await Task.WhenAll(names.Select(name => directory.CreateUserAsync(name))));
        using var ann = await site.JoinAsync(Ann, ["operator"], ["ops"]);
        using var bob = await site.JoinAsync(Bob, ["auditor"]);

        var first = await ann.GetAsync(Security);
        first.VisibleText().ShouldMatch(@"Change its members in your identity provider.*Members \(51\).*user149@");
        first.Text.ShouldNotContain("user150@");
        first.Text.ShouldNotContain("/groups/add");
        var second = await bob.TextAsync(WebUtility.HtmlDecode(NextLink().Match(first.Text).Groups["path"].Value));
        second.ShouldMatch("user150@.*First page");
        second.ShouldNotContain("user149@");
        (await bob.GetAsync("/groups/members?group=ops")).Text.ShouldNotContain("/groups/add");
        (await ChangeAsync(ann, "add", "security", Bob)).Status.ShouldBe(409);
        (await SubmitAsync(ann, "/groups", ("name", "security"))).Status.ShouldBe(409);

        var everyone = await ann.GetAsync("/people");
        everyone.Text.ShouldNotContain("user150@");
        var rest = await ann.TextAsync(WebUtility.HtmlDecode(NextLink().Match(everyone.Text).Groups["path"].Value));
        rest.ShouldMatch("user150@.*First page");
        rest.ShouldNotContain(Bob);

        (await GroupsAsync(bob)).ShouldBe(["group:ops local 1", "group:security scim 51"]);
        var people = await ListAsync(bob, "/api/people?limit=20", "name", "source", "status");
        people.ShouldBeUnique();
        people.ShouldContain($"user:{Ann} local active");
        people.Count(person => person.EndsWith(" scim active", StringComparison.Ordinal)).ShouldBe(51);
        (await bob.GetAsync("/api/groups?cursor=x")).Status.ShouldBe(400);
    }

    [Fact]
    public async Task Group_page_says_how_each_channel_reaches_the_group_and_messages_show_full_names()
    {
        await using var slack = await FakeSlack.StartAsync();
        await using var site = await StartAsync(
            "sqlite", ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:SigningSecret", FakeSlack.Secret),
            ("Channels:Slack:BaseUrl", slack.Url.ToString()), ("Channels:MaxGroupRecipients", "1"),
            ("Channels:Groups:shared:SlackChannel", "C0123456"));
        slack.Add(Bob, "U0BOB");
        using var ann = await site.JoinAsync(Ann, ["operator", "requester"], ["large", "idle"]);
        using var bob = await site.JoinAsync(Bob, ["approver"], ["large", "security", "shared"]);

        (await ann.TextAsync(Security)).ShouldMatch(
            @"Email Not configured. Slack Sent to each member who can vote \(1\)");
        (await ann.TextAsync("/groups/members?group=large"))
            .ShouldContain("Slack No one is notified, because the group has more than 1 member");
        (await ann.TextAsync("/groups/members?group=idle")).ShouldContain("Slack No one is notified, because no known member can vote.");
        (await ann.TextAsync("/groups/members?group=shared")).ShouldMatch(@"Slack Sent to the shared destination \S*C0123456\.");

        await site.SqlAsync(
            $"UPDATE people SET display_name = 'Ann Lee' WHERE id = (SELECT person_id FROM local_accounts WHERE name = 'user:{Ann}')");
        var request = new { title = "Deploy", approvers = new[] { "group:security" }, notifyChannels = new[] { "slack" } };
        (await ann.CallAsync(HttpMethod.Post, "/api/approvals", request)).Status.ShouldBe(201);
        await Eventually.Async(() => Task.FromResult(!slack.Messages.IsEmpty));
        slack.Messages.Values.Single().GetRawText().ShouldContain($"Ann Lee ({Ann})");
    }

    private static Task<BrowserResponse> ChangeAsync(BrowserClient browser, string action, string group, string name = "") =>
        SubmitAsync(browser, "/groups/" + action, ("group", group), ("name", name));

    private static Task<List<string>> GroupsAsync(BrowserClient browser) =>
        ListAsync(browser, "/api/groups?limit=1", "name", "source", "memberCount");

    /// <summary>Reads all pages, and returns the values of some fields for each item.</summary>
    private static async Task<List<string>> ListAsync(BrowserClient browser, string path, params string[] fields)
    {
        var items = new List<string>();
        for (var cursor = ""; cursor is not null;)
        {
            var page = (await browser.GetAsync($"{path}&cursor={cursor}")).Json;
            items.AddRange(page.GetProperty("items").EnumerateArray()
                .Select(item => string.Join(' ', fields.Select(field => item.GetProperty(field).ToString()))));
            cursor = page.GetProperty("nextCursor").GetString();
        }

        return items;
    }

    [GeneratedRegex("href=\"(?<path>[^\"]+)\" rel=\"next\"", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex NextLink();
}
