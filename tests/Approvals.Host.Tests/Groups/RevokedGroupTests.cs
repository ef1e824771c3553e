using System.Globalization;
using System.Text;
using System.Text.Json;
using Approvals.Application.Callers;
using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Channels.Slack;
using Approvals.Channels.Tests.Slack;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Groups;

/// <summary>A user loses a group, on two nodes and through several channels. Only the groups of the newest token count. Each test has its own user.</summary>
[Trait("Tier", "CI")]
public sealed class RevokedGroupTests : IClassFixture<RevokedGroupTests.TwoNodes>
{
    private static readonly DateTimeOffset Now = TimeProvider.System.GetUtcNow();
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);

    private readonly FakeSlack slack;
    private readonly Service one;
    private readonly Service two;
    private readonly string name;
    private readonly string slackId;
    private readonly User older;
    private readonly User newer;

    public RevokedGroupTests(TwoNodes nodes)
    {
        (slack, one, two) = (nodes.Slack, nodes.One, nodes.Two);
        (name, slackId) = ($"ann{slack.Users.Count}@example.com", $"U0ANN{slack.Users.Count}");
        slack.Add(name, slackId);
        older = User.Issued(Now.AddMinutes(-2), name, ["approver"], "security", "legal");
        newer = User.Issued(Now.AddMinutes(-1), name, ["approver"], "legal");
    }

    [Fact]
    public async Task Revoked_group_cannot_vote_at_once_on_the_node_with_the_newer_token_and_soon_on_the_other()
    {
        var approval = await AskAsync();
        var (first, second, third) = (await LinkAsync(approval), await LinkAsync(approval), await LinkAsync(approval));
        (await approval.Get(older)).Expect(200);
        (await two.GetAsync(older, "/api/approvals/" + approval.Id)).Expect(200);
        await UntilKnownAsync(two, "legal", "security");
        // The group counts before it is revoked. Otherwise the refusals below would prove nothing.
        (await ConfirmAsync(one, await LinkAsync(await AskAsync()))).ShouldBe(200);

        (await one.GetAsync(newer, "/api/approvals/pending")).Expect(200);

        await ShouldRefuseAsync(one, approval, first);
        (await approval.Get(older)).Expect(404);
        await UntilKnownAsync(two, "legal");
        await ShouldRefuseAsync(two, approval, second);
        await Eventually.Async(async () => (await two.GetAsync(older, "/api/approvals/" + approval.Id)).Status == 404, because: "the older token still counts on the other node");

        // Older tokens that are used again do not restore the group on any node.
        foreach (var node in new[] { one, two })
        {
            (await node.GetAsync(User.Issued(Now.AddMinutes(-2), name, ["approver", "requester"], "security", "legal"), "/api/approvals/pending")).Expect(200);
            (await node.GetAsync(older, "/api/approvals/pending")).Expect(200);
            await ShouldRefuseAsync(node, approval, third);
        }

        var now = (await approval.Get(Ci)).Expect(200).Json;
        now.GetProperty("status").GetString().ShouldBe("pending");
        now.GetProperty("votes").GetArrayLength().ShouldBe(0);

        // A newer token that names the group again allows the vote again.
        (await one.GetAsync(User.Issued(Now, name, ["approver"], "security"), "/api/approvals/pending")).Expect(200);
        (await ConfirmAsync(one, first)).ShouldBe(200);
        (await approval.Decided(Ci)).Decision.GetProperty("by")[0].GetString().ShouldBe("user:" + name);
    }

    [Fact]
    public async Task Older_token_that_no_node_has_seen_yet_cannot_vote_with_a_revoked_group()
    {
        var approval = await AskAsync();
        (await two.GetAsync(newer, "/api/approvals/pending")).Expect(200);
        await UntilKnownAsync(one, "legal");

        (await approval.Approve(older)).Expect(404);
    }

    /// <summary>Clients of the same authority may have tokens of another form, and Entra ID leaves the claim out for people in very many groups.</summary>
    [Fact]
    public async Task Newer_token_without_the_claim_groups_revokes_no_group()
    {
        var approval = await AskAsync();
        (await approval.Get(older)).Expect(200);

        (await one.GetAsync(WithoutGroups("approver", Now), "/api/approvals/" + approval.Id)).Expect(404);

        (await approval.Get(older)).Expect(200);
        (await ConfirmAsync(one, await LinkAsync(approval))).ShouldBe(200);
    }

    /// <summary>Entra ID writes the roles that a person has in an application, and groups only if it is told to.</summary>
    [Fact]
    public async Task Newer_token_without_the_claim_groups_revokes_the_role_that_it_does_not_show()
    {
        var approval = await one.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + name } });
        (await approval.Get(WithoutGroups("approver", Now.AddMinutes(-1)))).Expect(200);

        (await one.GetAsync(WithoutGroups("requester", Now), "/api/approvals/pending")).Expect(200);

        (await ConfirmAsync(one, await LinkAsync(approval))).ShouldBe(403);
        (await approval.Get(Ci)).Expect(200).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Streams_and_waits_with_an_older_token_end_on_every_node()
    {
        var approval = await AskAsync();
        var streams = new List<Task<string>>();
        var waits = new List<Task<Reply>>();
        foreach (var node in new[] { one, two })
        {
            streams.Add(await EventsAsync(node, approval, older));
            waits.Add(node.GetAsync(older, $"/api/approvals/{approval.Id}/decision?wait=60"));
            waits.Add(node.GetAsync(older, $"/api/approvals/{approval.Id}/gate?wait=60"));
        }

        await using var listener = await one.ListenAsync(older);
        await using var other = await two.ListenAsync(older);
        (await one.GetAsync(newer, "/api/approvals/pending")).Expect(200);

        foreach (var stream in streams)
            (await stream.WaitAsync(TimeSpan.FromSeconds(60))).ShouldNotContain("decided");
        (await Task.WhenAll(waits).WaitAsync(TimeSpan.FromSeconds(60))).Select(answer => answer.Status).ShouldBe([404, 410, 404, 410]);
        await listener.UntilClosedAsync();
        await other.UntilClosedAsync();
    }

    private User WithoutGroups(string role, DateTimeOffset issued)
    {
        var payload = $$"""{"sub":"{{name}}","roles":["{{role}}"],"iat":{{issued.ToUnixTimeSeconds()}},"exp":{{Now.AddHours(1).ToUnixTimeSeconds()}}}""";
        return new User(name, Support.Tokens.Exactly(payload, Support.Tokens.Hs256(Encoding.UTF8.GetBytes(Testing.Tokens.SigningKey))));
    }

    private Task<Approval> AskAsync() => one.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:security" } });

    /// <summary>Opens an event stream. The inner task returns the whole text of the stream when the service ends it.</summary>
    private static async Task<Task<string>> EventsAsync(Service node, Approval approval, User user) =>
        (await OpenEventsAsync(node, approval, user)).Content.ReadAsStringAsync();

    private static async Task<HttpResponseMessage> OpenEventsAsync(Service node, Approval approval, User user)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"/api/approvals/{approval.Id}/events");
        request.Headers.Authorization = new("Bearer", user.Token);
        var response = await node.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        ((int)response.StatusCode).ShouldBe(200);
        return response;
    }

    private Task UntilKnownAsync(Service node, params string[] groups) => Eventually.Async(
        async () => (await node.Services.GetRequiredService<CallerResolver>().FindRightsAsync(Principal.User(name), default)).Groups
            .Select(group => group.Name).Order(StringComparer.Ordinal).SequenceEqual(groups),
        because: "the node does not know what the newest token showed");

    private async Task ShouldRefuseAsync(Service node, Approval approval, string link)
    {
        (await ConfirmAsync(node, link)).ShouldBe(403);
        var count = slack.CallsOf("chat.postEphemeral").Count();
        await node.Services.GetRequiredService<SlackInteractionHandler>().HandleAsync(SlackInteraction.Parse(PressOn(approval))!, default);
        slack.CallsOf("chat.postEphemeral").Count().ShouldBe(count + 1);
        slack.CallsOf("chat.postEphemeral").Last().Body.GetProperty("text").GetString()!.ShouldContain("not an approver");
    }

    private string PressOn(Approval approval) => JsonSerializer.Serialize(new
    {
        type = "block_actions",
        user = new { id = slackId },
        trigger_id = Guid.NewGuid().ToString(),
        container = new { type = "message", message_ts = "1700000000.000001", channel_id = "C0APPROVALS" },
        channel = new { id = "C0APPROVALS" },
        actions = new[] { new { action_id = "approve", block_id = "decide", type = "button", value = $"{approval.Id}.1" } },
    });

    private async Task<string> LinkAsync(Approval approval)
    {
        var token = Convert.ToHexString(Guid.NewGuid().ToByteArray());
        await approval.Service.Services.GetRequiredService<IConfirmTokens>().AddAsync(
            ConfirmLinkIssuer.DigestOf(token), new ConfirmToken(Guid.Parse(approval.Id), Principal.User(name), 1), TimeSpan.FromDays(1), default);
        return token;
    }

    private static async Task<int> ConfirmAsync(Service node, string link)
    {
        using var content = new StringContent("verdict=approve", Encoding.UTF8, "application/x-www-form-urlencoded");
        using var response = await node.Client.PostAsync(string.Create(CultureInfo.InvariantCulture, $"/r/{link}"), content);
        return (int)response.StatusCode;
    }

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
                ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:SigningSecret", FakeSlack.Secret), ("Channels:Slack:BaseUrl", Slack.Url.ToString()),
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
