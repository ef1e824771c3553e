using System.Net.WebSockets;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Tokens = Approvals.Testing.Tokens;

namespace Approvals.Host.Tests.Requests;

/// <summary>Credentials, deadlines and approvals that expire. The tests move the clock of a service on SQLite.</summary>
public sealed class ExpiryTests(ExpiryTests.Node node) : IClassFixture<ExpiryTests.Node>
{
    /// <summary>Shorter than the longest wait of a long poll, so that the token expires first.</summary>
    private static readonly TimeSpan TokenLifetime = TimeSpan.FromSeconds(50);
    private static readonly TimeSpan TenMinutes = TimeSpan.FromMinutes(10);
    private static readonly User Ci = User.Of("ci", ["requester"]);
    private static readonly User Ann = User.Approver("ann");

    private readonly Service service = node.Service;
    private readonly MovableTime time = node.Time;

    [Fact]
    public async Task Stream_is_closed_when_the_credential_expires()
    {
        var ann = new User("ann", Tokens.Create("ann", ["approver"], [], time.Offset + TenMinutes));
        await using var listener = await service.ListenAsync(ann);
        await listener.PositionAsync();

        time.Advance(TenMinutes - TimeSpan.FromMinutes(2));
        var asked = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:ann" } });
        await Eventually.Async(async () => (await listener.NextChangeAsync()).Id == asked.Id);
        time.Advance(TimeSpan.FromMinutes(2));

        await listener.UntilClosedAsync();
        listener.Closed.ShouldBe(WebSocketCloseStatus.PolicyViolation);
    }

    [Fact]
    public async Task Server_sent_events_and_waits_end_when_the_token_expires()
    {
        var approval = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:ann" } });
        var ann = new User("ann", Tokens.Create("ann", ["approver"], [], time.Offset + TokenLifetime));
        var (wait, gate) = (approval.Get(ann, "/decision?wait=60"), approval.Get(ann, "/gate?wait=60"));
        using var request = new HttpRequestMessage(HttpMethod.Get, $"/api/approvals/{approval.Id}/events") { Headers = { Authorization = new("Bearer", ann.Token) } };
        using var response = await service.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        using var events = new StreamReader(await response.Content.ReadAsStreamAsync());
        await Eventually.Async(async () => (await events.ReadLineAsync()).ShouldNotBeNull().Contains("requested", StringComparison.Ordinal));

        time.Advance(TokenLifetime);

        await events.ReadToEndAsync().WaitAsync(TimeSpan.FromSeconds(60));
        (await wait).Expect(204);
        (await gate).ExpectProblem(401, "unauthenticated");
    }

    [Fact]
    public async Task Api_key_is_refused_after_its_expiry_with_the_reason()
    {
        var created = await service.PostAsync(User.Of("root", ["operator"]), "/api/keys", new { name = "brief", roles = new[] { "requester" }, expiresAt = time.GetUtcNow() + TenMinutes });
        var holder = new User("brief", created.Expect(201).String("key"));
        (await service.GetAsync(holder, "/api/approvals/pending")).Expect(200);

        time.Advance(TenMinutes);

        (await service.GetAsync(holder, "/api/approvals/pending")).Expect(401).String("detail").ShouldContain("ended");
    }

    [Fact]
    public async Task Timeout_escalates_at_its_deadline_and_the_new_approver_decides()
    {
        var boss = User.Approver("boss");
        var approval = await service.CreateAsync(Ci, new
        {
            title = "Urgent",
            approvers = new[] { "user:ann" },
            timeoutMs = TenMinutes.TotalMilliseconds,
            timeoutAction = "escalate",
            escalation = new[] { new { to = new[] { "user:boss" } } },
        });
        time.Advance(TenMinutes - TimeSpan.FromMinutes(2));
        (await approval.Get(boss)).ExpectProblem(404, "not-found");

        time.Advance(TimeSpan.FromMinutes(2));

        await Eventually.Async(async () => (await approval.Get(Ci)).Json.GetProperty("escalationLevel").GetInt32() == 1);
        (await approval.Approve(boss)).Expect(200).String("status").ShouldBe("approved");
    }

    [Fact]
    public async Task Approval_opens_the_gate_only_while_it_is_valid()
    {
        var key = ("Idempotency-Key", "valid");
        var body = new { title = "Deploy", approvers = new[] { "user:ann" }, validForMs = TenMinutes.TotalMilliseconds };
        var asked = new Approval(service, (await service.SendAsync(Ci, HttpMethod.Post, "/api/approvals", body, key)).Expect(201).String("id"));
        var waiting = asked.Get(Ci, "/decision?wait=60");
        var decided = (await asked.Approve(Ann)).Expect(200);
        (decided.Json.GetProperty("validUntil").GetDateTimeOffset() - decided.Decision.GetProperty("at").GetDateTimeOffset()).ShouldBe(TenMinutes);
        (await waiting).Expect(200);

        time.Advance(TenMinutes - TimeSpan.FromMinutes(2));
        (await asked.Get(Ci, "/gate")).Expect(200);
        (await service.SendAsync(Ci, HttpMethod.Post, "/api/approvals", body, key)).Expect(200);

        time.Advance(TimeSpan.FromMinutes(2));
        (await asked.Get(Ci, "/gate")).ExpectProblem(410, "expired");
        (await service.SendAsync(Ci, HttpMethod.Post, "/api/approvals", body, key)).ExpectProblem(409, "expired");
    }

    public sealed class Node : IAsyncLifetime
    {
        public Node() => Service = new Service("sqlite", null) { ChangeServices = Time.Register };

        public Service Service { get; }

        internal MovableTime Time { get; } = new();

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync() => await Service.DisposeAsync();
    }
}
