using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Channels.Tests.Slack;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Scim;

/// <summary>What the company's directory says decides on every node and through every channel. Each test has its own people and groups.</summary>
[Trait("Tier", "CI")]
public sealed class DirectoryRightsTests : IClassFixture<DirectoryRightsTests.TwoNodes>
{
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);

    private readonly FakeSlack slack;
    private readonly Service one;
    private readonly Service two;
    private readonly ScimClient directory;
    private readonly string suffix = Guid.NewGuid().ToString("N")[..8];
    private readonly string name;
    private readonly string slackId;
    private readonly string team;

    public DirectoryRightsTests(TwoNodes nodes)
    {
        (slack, one, two, directory) = (nodes.Slack, nodes.One, nodes.Two, new ScimClient(nodes.One.Client));
        (name, slackId, team) = ($"ann-{suffix}@example.com", "U0" + suffix.ToUpperInvariant(), "team " + suffix);
        slack.Add(name, slackId);
    }

    [Fact]
    public async Task Member_who_never_signed_in_votes_by_Slack_and_by_mail()
    {
        var group = await directory.CreateGroupAsync(team);
        await directory.AddAsync(group, await directory.CreateUserAsync(name));

        var approval = await AskAsync();
        await Eventually.Async(
            async () =>
            {
                await PressAsync(two, approval);
                return (await approval.Get(Ci)).Expect(200).String("status") == "approved";
            },
            because: "the other node does not count the vote");

        (await EmailLink.ApproveAsync(one, await LinkAsync(await AskAsync()))).ShouldBe(200);
    }

    [Fact]
    public async Task Request_reaches_a_group_of_which_nobody_has_signed_in()
    {
        await directory.AddAsync(await directory.CreateGroupAsync(team), await directory.CreateUserAsync(name));
        (await StatusAsync(team)).ShouldBe("sent");
        (await StatusAsync("nobody in " + team)).ShouldBe("failed");

        async Task<string?> StatusAsync(string group)
        {
            var approval = await one.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:" + group }, notifyChannels = new[] { "in-app" } });
            string? status = null;
            await Eventually.Async(async () =>
            {
                var items = (await approval.Get(Ci, "/notifications")).Expect(200).Json.GetProperty("items").EnumerateArray();
                status = items.Where(item => item.GetProperty("recipient").GetString() == "group:" + group).Select(item => item.GetProperty("status").GetString()).FirstOrDefault();
                return status is not (null or "pending");
            });
            return status;
        }
    }

    [Fact]
    public async Task Groups_of_the_directory_replace_those_of_the_token_on_every_node()
    {
        var group = await directory.CreateGroupAsync(team);
        var user = await directory.CreateUserAsync(name);
        var (without, with) = (User.Approver(name), User.Approver(name, team));
        var approval = await AskAsync();
        (await approval.Get(with)).Expect(404);

        await directory.AddAsync(group, user);
        (await approval.Get(without)).Expect(200);
        await UntilAsync(two, without, approval, 200);

        await directory.RemoveAsync(group, user);
        (await approval.Approve(with)).Expect(404);
        await UntilAsync(two, with, approval, 404);
        await PressAsync(two, approval);
        (await approval.Get(Ci)).Expect(200).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Renamed_and_deleted_groups_count_under_their_name_of_now()
    {
        var group = await directory.CreateGroupAsync("old " + suffix);
        await directory.AddAsync(group, await directory.CreateUserAsync(name));
        var approval = await AskAsync();
        (await approval.Get(User.Approver(name))).Expect(404);
        (await directory.PatchAsync("/Groups/" + group, $$"""{"op":"Replace","path":"displayName","value":"{{team.ToUpperInvariant()}}"}""")).Expect(204);
        (await approval.Get(User.Approver(name))).Expect(200);
        (await directory.DeleteAsync("/Groups/" + group)).Expect(204);
        (await approval.Get(User.Approver(name, team))).Expect(404);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Whoever_leaves_has_no_say_left(bool isDeleted)
    {
        var ann = User.Approver(name, team);
        var group = await directory.CreateGroupAsync(team);
        var user = await directory.CreateUserAsync(name);
        await directory.AddAsync(group, user);
        var approval = await one.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:" + team, "user:" + name } });
        (await approval.Get(ann)).Expect(200);
        (await two.GetAsync(ann, "/api/approvals/" + approval.Id)).Expect(200);
        var (link, other) = (await LinkAsync(approval), await LinkAsync(approval));
        await using var here = await one.ListenAsync(ann);
        await using var there = await two.ListenAsync(ann);

        if (isDeleted)
            (await directory.DeleteAsync("/Users/" + user)).Expect(204);
        else
            await directory.SetActiveAsync(user, isActive: false);

        (await approval.Approve(ann)).ExpectProblem(401, "unauthenticated");
        var newer = User.Issued(TimeProvider.System.GetUtcNow().AddSeconds(1), name, ["approver"], team);
        (await approval.Approve(newer)).Expect(401).String("detail").ShouldContain("has been deactivated");
        // The older token is refused because its time is over, and the newer one because the person has left.
        await UntilAsync(two, ann, approval, 401);
        await UntilAsync(two, newer, approval, 401);
        await here.UntilClosedAsync();
        await there.UntilClosedAsync();
        (await EmailLink.ApproveAsync(one, link)).ShouldNotBe(200);
        (await EmailLink.ApproveAsync(two, other)).ShouldNotBe(200);
        await PressAsync(one, approval);
        await PressAsync(two, approval);
        (await approval.Get(Ci)).Expect(200).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Mail_and_Slack_refuse_who_has_left_before_the_node_has_heard_of_it()
    {
        await directory.CreateUserAsync(name);
        var approval = await one.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + name } });
        var link = await LinkAsync(approval);
        var person = await two.Services.GetRequiredService<PersonDirectory>().FindAsync(Principal.User(name), default);

        // Through the store, so that no node is told.
        await one.Services.GetRequiredService<IDirectoryUserStore>().SetActiveAsync(person!, isActive: false);

        (await EmailLink.ApproveAsync(two, link)).ShouldNotBe(200);
        await PressAsync(one, approval);
        (await approval.Get(Ci)).Expect(200).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Whoever_returns_has_a_say_again_with_a_new_credential()
    {
        var group = await directory.CreateGroupAsync(team);
        var user = await directory.CreateUserAsync(name);
        await directory.AddAsync(group, user);
        var approval = await AskAsync();
        var before = User.Approver(name);
        (await approval.Get(before)).Expect(200);
        await directory.SetActiveAsync(user, isActive: false);
        (await approval.Get(before)).Expect(401);
        await directory.SetActiveAsync(user, isActive: true);
        (await approval.Get(before)).Expect(401);
        (await approval.Approve(User.Issued(TimeProvider.System.GetUtcNow().AddSeconds(2), name, ["approver"]))).Expect(200).String("status").ShouldBe("approved");
    }

    [Fact]
    public async Task People_whom_the_directory_does_not_know_keep_the_groups_of_their_tokens()
    {
        await directory.CreateGroupAsync(team);
        (await (await AskAsync()).Approve(User.Approver("guest-" + name, team))).Expect(200).String("status").ShouldBe("approved");
    }

    private Task<Approval> AskAsync() => one.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:" + team } });

    private static Task UntilAsync(Service node, User user, Approval approval, int status) => Eventually.Async(
        async () => (await node.GetAsync(user, "/api/approvals/" + approval.Id)).Status == status, because: $"the other node does not answer {status}");

    private Task PressAsync(Service node, Approval approval) => SlackPress.ApproveAsync(node.Services, approval.Id, slackId);

    private Task<string> LinkAsync(Approval approval) => EmailLink.CreateAsync(approval, name);

    public sealed class TwoNodes : IAsyncLifetime
    {
        internal FakeSlack Slack { get; private set; } = null!;

        public Service One { get; private set; } = null!;

        public Service Two { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Slack = await FakeSlack.StartAsync();
            var connectionString = await PreparedDatabase.OnPostgresAsync();
            (string, string)[] settings =
            [
                ("Channels:Default", "in-app"),
                ("Auth:Scim:Token", ScimClient.Token), ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:SigningSecret", FakeSlack.Secret),
                ("Channels:Slack:BaseUrl", Slack.Url.ToString()), ("Channels:Slack:MembersAreApprovers", "true"),
                ("Channels:Email:Host", "localhost"), ("Channels:Email:Port", $"{Ports.Free()}"), ("Channels:Email:FromEmail", "a@example.com"), ("Channels:Email:ConfirmLinks", "true"),
                ("Channels:Email:ConfirmWithoutSignIn", "true"), ("PublicUrl", "https://approvals.example.com"),
            ];
            (One, Two) = (new Service("postgres", connectionString, settings), new Service("postgres", connectionString, settings));
            _ = (One.Client, Two.Client);
        }

        public async Task DisposeAsync()
        {
            await Two.DisposeAsync();
            await One.DisposeAsync();
            await Slack.DisposeAsync();
        }
    }
}
