using Approvals.Channels.Tests.Slack;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Scim;

/// <summary>
/// A directory writes everybody who works in the company, renames and moves them, and removes them again. Meanwhile somebody joins and leaves a group again and
/// again, and votes on the page and in Slack follow.
/// </summary>
public sealed class DirectoryLoadTests
{
    private const string Ann = "ann@example.com";

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Votes_on_the_other_node_follow_while_the_directory_is_written()
    {
        await using var slack = await FakeSlack.StartAsync();
        var connectionString = await PreparedDatabase.OnPostgresAsync();
        await using var one = BrowserTestHost.StartOn(connectionString, SettingsWith(slack));
        await using var two = BrowserTestHost.StartOn(connectionString, SettingsWith(slack));
        await RunAsync(one, two, people: 60, groups: 6);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Votes_follow_while_five_thousand_people_in_two_hundred_groups_are_written()
    {
        await using var slack = await FakeSlack.StartAsync();
        await using var node = BrowserTestHost.Start(SettingsWith(slack));
        await RunAsync(node, node, people: 5_000, groups: 200);
    }

    private static (string, string)[] SettingsWith(FakeSlack slack) =>
    [
        ("Channels:Default", "in-app"),
        ("Auth:Scim:Token", ScimClient.Token), ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:SigningSecret", FakeSlack.Secret), ("Channels:Slack:BaseUrl", slack.Url.ToString()),
    ];

    private static async Task RunAsync(BrowserTestHost one, BrowserTestHost two, int people, int groups)
    {
        using var http = new HttpClient { BaseAddress = one.Url };
        var directory = new ScimClient(http);
        using var over = new CancellationTokenSource();
        var watch = WatchAsync(directory, one, two, over.Token);
        try
        {
            await WriteAsync(directory, people, groups);
        }
        finally
        {
            await over.CancelAsync();
        }

        await watch;
        (await directory.GetAsync("/Users?count=0")).Expect(200).Json.GetProperty("totalResults").GetInt32().ShouldBe((people / 2) + 1, "half of the people were deleted, and the others disabled");
    }

    private static async Task WriteAsync(ScimClient directory, int people, int groups)
    {
        var teams = new string[groups];
        await EachAsync(groups, async at => teams[at] = await directory.CreateGroupAsync($"Team {at}"));
        var users = new string[people];
        await EachAsync(people, async at => users[at] = await directory.CreateUserAsync($"person{at}@example.com"));
        await EachAsync(groups, at => directory.AddAsync(teams[at], MembersOf(at)));
        await EachAsync(people, async at =>
            (await directory.PatchAsync("/Users/" + users[at], $$"""{"op":"Replace","path":"userName","value":"renamed{{at}}@example.com"}""")).Expect(200));
        await EachAsync(groups, async at =>
        {
            var members = string.Join(',', MembersOf(at).Select(user => $$"""{"$ref":null,"value":"{{user}}"}"""));
            (await directory.PatchAsync("/Groups/" + teams[at], $$"""{"op":"Remove","path":"members","value":[{{members}}]}""")).Expect(204);
            await directory.AddAsync(teams[(at + 1) % groups], MembersOf(at));
        });
        (await directory.GetAsync("/Groups/" + teams[0])).Expect(200).Json.GetProperty("members").GetArrayLength().ShouldBe(people / groups, "the people of the last group");
        await EachAsync(people, async at =>
        {
            if (at % 2 == 0)
                (await directory.DeleteAsync("/Users/" + users[at])).Expect(204);
            else
                await directory.SetActiveAsync(users[at], isActive: false);
        });

        IEnumerable<string> MembersOf(int team) => users.Where((_, at) => at % groups == team);
    }

    /// <summary>As many requests at once as a directory sends.</summary>
    private static Task EachAsync(int count, Func<int, Task> send) =>
        Parallel.ForAsync(0, count, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (at, _) => await send(at));

    /// <summary>Changes one membership again and again, and checks that pages and Slack on the other node follow.</summary>
    private static async Task WatchAsync(ScimClient directory, BrowserTestHost one, BrowserTestHost two, CancellationToken over)
    {
        using var ci = await one.SignedInAsync("ci@example.com", "requester");
        using var ann = await two.SignedInAsync(Ann, "approver");
        var (group, user) = (await directory.CreateGroupAsync("Watch"), await directory.CreateUserAsync(Ann));
        do
        {
            var (byPage, bySlack, later) = (await AskAsync(ci), await AskAsync(ci), await AskAsync(ci));
            (await ann.GetAsync("/approvals/" + byPage)).Status.ShouldBe(404);
            await directory.AddAsync(group, user);
            await Eventually.Async(async () => (await ann.GetAsync("/approvals/" + byPage)).Status == 200);
            var form = $"/approvals/{byPage}/approve";
            (await ann.PostFormAsync(form, [.. FormFields.Of((await ann.GetAsync(form)).Text, form)], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
            await SlackPress.ApproveAsync(two.Services, bySlack, "U0ANN");
            foreach (var decided in new[] { byPage, bySlack })
                (await ci.GetAsync("/api/approvals/" + decided)).Json.GetProperty("status").GetString().ShouldBe("approved");

            await directory.RemoveAsync(group, user);
            await Eventually.Async(async () => (await ann.GetAsync("/approvals/" + later)).Status == 404);
            await SlackPress.ApproveAsync(two.Services, later, "U0ANN");
            (await ci.GetAsync("/api/approvals/" + later)).Json.GetProperty("status").GetString().ShouldBe("pending");
        }
        while (!over.IsCancellationRequested);
    }

    private static async Task<string> AskAsync(BrowserClient ci) =>
        (await ci.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Deploy", approvers = new[] { "group:watch" } })).Json.GetProperty("id").GetString()!;
}
