using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Freezes;

/// <summary>The operator uses one node and everyone else another, so that an answer from an outdated cache fails a test.</summary>
[Collection(WithTokenIssuingNodes.Name)]
public sealed class FreezeApiTests(TokenIssuingNodes nodes) : IAsyncLifetime
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly object Vault = new { audience = "vault" };
    private static readonly object Hotfix = new { reason = "Hotfix" };

    private readonly string policy = Guid.NewGuid().ToString("N");

    private static DateTimeOffset Tomorrow => TimeProvider.System.GetUtcNow().AddDays(1);

    private User Ci => User.Of($"{policy}@company.com", ["requester"]);

    public async Task InitializeAsync()
    {
        var document = JsonNode.Parse($$"""
            {
              "requesters": ["user:{{Ci.Name}}"], "approvers": ["user:ann@company.com"], "audiences": ["vault"], "validForMs": 3600000,
              "allowance": { "sameAs": ["/service"], "uses": 5, "forMs": 3600000 }
            }
            """);
        (await nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + policy, document)).Expect(201);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Request_with_its_votes_waits_until_the_freeze_is_lifted()
    {
        var (ready, waiting) = (await AskAsync(), await AskAsync());
        var freeze = await FreezeAsync();

        HoldOf(await waiting.Get(Ci)).ShouldBe(("freeze", false));
        HoldOf(await ready.Approve(Ann)).ShouldBe(("freeze", true));
        (await ready.Get(Ci, "/decision")).Expect(204);
        IdsOf(await nodes.One.GetAsync(Ann, "/api/freezes")).ShouldContain(freeze);
        IdsOf(await nodes.One.GetAsync(Root, $"/api/freezes/{freeze}/releases")).ShouldBe([ready.Id]);
        var decision = ready.Decided(Ci);
        await LiftAsync(freeze);

        (await decision).Cause.ShouldBe("votes");
        (await waiting.Get(Ci)).Json.GetProperty("hold").ValueKind.ShouldBe(JsonValueKind.Null);
        IdsOf(await nodes.One.GetAsync(Ann, "/api/freezes")).ShouldNotContain(freeze);
    }

    [Fact]
    public async Task Frozen_approval_keeps_its_status_but_is_effectively_pending()
    {
        var approval = new Approval(nodes.One, (await nodes.One.SendAsync(Ci, HttpMethod.Post, "/api/approvals", Body())).String("id"));
        await approval.Approve(Ann);
        var freeze = await FreezeAsync();

        (await StatusesAsync()).ShouldBe(("approved", "pending"));
        await LiftAsync(freeze);
        (await StatusesAsync()).ShouldBe(("approved", "approved"));

        async Task<(string, string)> StatusesAsync()
        {
            var read = await nodes.One.SendAsync(Ci, HttpMethod.Get, "/api/approvals/" + approval.Id, null, ("Accept", "application/json"));
            return (read.String("status"), read.String("effectiveStatus"));
        }
    }

    [Fact]
    public async Task Earlier_approval_cannot_start_until_the_freeze_is_lifted()
    {
        var approval = new Approval(nodes.One, (await CreateWithKeyAsync()).Expect(201).String("id"));
        var tag = (await approval.Approve(Ann)).Expect(200).ETag!;
        var freeze = await FreezeAsync();

        (await approval.Post(Ci, "/collect")).ExpectProblem(409, "frozen");
        var gate = approval.Get(Ci, "/gate?wait=60");
        (await approval.Post(Ci, "/redeem", Vault)).ExpectProblem(409, "frozen");
        (await approval.Get(Ci, "/gate?pending=200")).ExpectProblem(409, "frozen");
        (await approval.Get(Ci, "/decision?wait=1")).ExpectProblem(409, "frozen");
        (await approval.Get(Ci, "/receipt")).Expect(200);
        foreach (var reply in new[] { await RevalidateAsync(), await CreateWithKeyAsync(), await approval.Approve(Ann) })
            (reply.Expect(200).String("status"), reply.String("effectiveStatus")).ShouldBe(("approved", "pending"));
        (await nodes.One.GetAsync(Ci, "/api/approvals/history")).Text.ShouldContain("\"effectiveStatus\":\"approved\"");
        await LiftAsync(freeze);

        (await RevalidateAsync()).Expect(200).String("effectiveStatus").ShouldBe("approved");
        (await approval.Post(Ci, "/collect")).Expect(200);
        (await gate).Expect(200);

        Task<Reply> CreateWithKeyAsync() => nodes.One.SendAsync(Ci, HttpMethod.Post, "/api/approvals", Body(), ("Idempotency-Key", policy));

        Task<Reply> RevalidateAsync() =>
            nodes.One.SendAsync(Ci, HttpMethod.Get, "/api/approvals/" + approval.Id, null, ("If-None-Match", tag));
    }

    [Fact]
    public async Task Nothing_starts_again_under_a_used_approval()
    {
        var approval = await ApprovedAsync();
        (await approval.Post(Ci, "/collect")).Expect(200);
        await FreezeAsync();

        (await approval.Get(Ci, "/gate")).ExpectProblem(409, "frozen");
        (await approval.Post(Ci, "/redeem", Vault)).ExpectProblem(409, "frozen");
    }

    [Fact]
    public async Task Lift_lists_earlier_approvals_until_they_are_revoked_or_have_succeeded()
    {
        var (unused, running) = (await ApprovedAsync(), await ApprovedAsync());
        (await running.Post(Ci, "/collect")).Expect(200);
        var releases = $"/api/freezes/{await FreezeAsync()}/releases";

        IdsOf(await nodes.One.GetAsync(Root, releases)).ShouldBe([running.Id, unused.Id]);
        (await unused.Post(Root, "/revoke", Hotfix)).Expect(200);
        (await running.Post(Ci, "/result", new { outcome = "succeeded" })).Expect(200);
        IdsOf(await nodes.One.GetAsync(Root, releases)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Lift_lists_a_deployment_and_not_the_automatic_hook_calls_after_it()
    {
        var document = JsonNode.Parse($$"""
            {
              "requesters": ["user:{{Ci.Name}}"], "approvers": ["user:ann@company.com"],
              "autoApprove": { "path": "/toolCall/name", "op": "eq", "value": "Bash" }
            }
            """);
        (await nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + policy, document)).Expect(200);
        var deployment = await ApprovedAsync();
        foreach (var id in (string?[])["call-1", null])
        {
            var call = new { hook_event_name = "PreToolUse", tool_name = "Bash", tool_use_id = id, tool_input = new { command = "ls" } };
            (await nodes.One.PostAsync(Ci, "/api/hooks/claude-code", call)).Expect(200).Text.ShouldContain("Approved: ");
        }

        var preview = await nodes.One.GetAsync(Root, $"/api/freezes/{await FreezeAsync()}/releases");

        IdsOf(preview).ShouldBe([deployment.Id]);
        preview.Json.GetProperty("total").GetInt32().ShouldBe(1);
    }

    [Fact]
    public async Task Frozen_approval_is_superseded_by_the_start_of_a_newer_request_and_not_by_its_creation()
    {
        var body = new { title = "Deploy", policy, concurrency = "production" };
        const string Path = "/api/approvals?untilCollected=true";
        var created = await nodes.One.SendAsync(Ci, HttpMethod.Post, Path, body, ("Idempotency-Key", "old"));
        var old = new Approval(nodes.One, created.Expect(201).String("id"));
        (await old.Approve(Ann)).Expect(200);
        await FreezeAsync();
        var decision = old.Get(Ci, "/decision?wait=60");

        var newer = await nodes.One.CreateAsync(Ci, body);
        (await newer.Post(Root, "/exempt", Hotfix)).Expect(200);
        (await newer.Approve(Ann)).Expect(200);
        (await old.Get(Ci)).String("effectiveStatus").ShouldBe("pending");
        (await newer.Post(Ci, "/start")).Expect(200);

        (await decision).ExpectProblem(410, "expired");
        (await old.Get(Ci)).String("supersededBy").ShouldBe(newer.Id);
    }

    [Fact]
    public async Task Exemption_ends_the_wait_but_does_not_replace_votes()
    {
        var (unused, waiting) = (await ApprovedAsync(), await AskAsync());
        await FreezeAsync();
        var decision = unused.Decided(Ci);

        (await unused.Post(Ci, "/exempt", Hotfix)).ExpectProblem(403, "forbidden");
        (await unused.Post(Root, "/exempt", Hotfix)).Expect(200);
        (await waiting.Post(Root, "/exempt", Hotfix)).Expect(200).String("status").ShouldBe("pending");

        (await decision).String("effectiveStatus").ShouldBe("approved");
        (await waiting.Approve(Ann)).Expect(200).String("effectiveStatus").ShouldBe("approved");
    }

    [Theory]
    [InlineData("DELETE", "/allowance")]
    [InlineData("POST", "/revoke")]
    public async Task Request_returns_to_its_approvers_when_its_allowance_is_revoked(string method, string action)
    {
        var granting = await GrantOneUseAsync();
        await FreezeAsync();
        var covered = await AskAsync();
        HoldOf(await covered.Get(Ci)).ShouldBe(("freeze", true));

        var body = method == "POST" ? new { reason = "Mistake" } : null;
        (await nodes.One.SendAsync(Ann, new HttpMethod(method), "/api/approvals/" + granting.Id + action, body)).Expect(200);

        HoldOf(await covered.Get(Ci)).ShouldBe(("freeze", false));
    }

    [Fact]
    public async Task Request_that_an_allowance_cannot_approve_takes_no_use()
    {
        await GrantOneUseAsync();
        HoldOf(await nodes.One.PostAsync(Ci, "/api/approvals", Body(notBefore: Tomorrow)), 201).ShouldBe(("start-time", false));
        var freeze = await FreezeAsync(Tomorrow);
        (await nodes.One.PostAsync(Ci, "/api/approvals", Body(waitsForMs: 60_000))).Expect(201).String("status").ShouldBe("rejected");
        await LiftAsync(freeze);

        (await nodes.One.PostAsync(Ci, "/api/approvals", Body())).Expect(201).Cause.ShouldBe("allowance");
    }

    [Fact]
    public async Task Policy_cannot_be_deleted_while_a_freeze_names_it()
    {
        var freeze = await FreezeAsync();
        var batch = new JsonObject { ["policies"] = new JsonObject { [policy] = null } };

        (await nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies", batch)).Text.ShouldContain("Lift the freeze first");
        (await nodes.One.SendAsync(Root, HttpMethod.Delete, "/api/policies/" + policy)).ExpectProblem(403, "forbidden");
        await LiftAsync(freeze);
        (await nodes.One.SendAsync(Root, HttpMethod.Delete, "/api/policies/" + policy)).Expect(204);
    }

    [Fact]
    public async Task Preview_shows_the_hold()
    {
        HoldOf(await PreviewAsync(Body(notBefore: Tomorrow))).ShouldBe(("start-time", false));
        await FreezeAsync(Tomorrow);

        HoldOf(await PreviewAsync(Body())).ShouldBe(("freeze", false));
        (await PreviewAsync(Body(waitsForMs: 60_000))).String("reason").ShouldContain("Incident");

        Task<Reply> PreviewAsync(object body) => nodes.One.PostAsync(Ci, "/api/approvals/preview", body);
    }

    [Fact]
    public async Task Retry_does_not_start_a_second_freeze()
    {
        var first = (await StartAsync(nodes.One, "Incident")).Expect(201);

        first.Json.GetProperty("active").GetBoolean().ShouldBeTrue();
        (await StartAsync(nodes.Two, "Incident")).Expect(200).Text.ShouldBe(first.Text);
        (await StartAsync(nodes.Two, "Holiday")).ExpectProblem(422, "idempotency-key-reused");

        Task<Reply> StartAsync(Service node, string reason) =>
            node.SendAsync(Root, HttpMethod.Post, "/api/freezes", new { reason, policies = new[] { policy } }, ("Idempotency-Key", policy));
    }

    [Theory]
    [InlineData("{}", "reason")]
    [InlineData("""{"reason":"Incident","policies":["misspelled"]}""", "policies")]
    [InlineData("""{"reason":"Incident","except":["misspelled"]}""", "except")]
    [InlineData("""{"reason":"Incident","until":"2099-01-01T00:00:00"}""", "until")]
    public async Task Invalid_freeze_names_the_field(string body, string field)
    {
        var errors = (await nodes.One.PostAsync(Root, "/api/freezes", JsonNode.Parse(body))).Expect(400).Json.GetProperty("errors");

        errors.EnumerateObject().Select(error => error.Name).ShouldBe([field]);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Stream_tells_subscribers_to_reload_after_a_lift()
    {
        var freeze = await FreezeAsync();
        (await nodes.One.GetAsync(Ann, "/api/freezes")).Expect(200);
        await using var stream = await nodes.One.ListenAsync(Ci);
        await stream.PositionAsync();

        await LiftAsync(freeze);

        await stream.WaitForAsync("reset");
    }

    private static (string? Kind, bool Ready) HoldOf(Reply reply, int status = 200)
    {
        reply.Expect(status).String("status").ShouldBe("pending");
        var hold = reply.Json.GetProperty("hold");
        return (hold.GetProperty("kind").GetString(), hold.GetProperty("ready").GetBoolean());
    }

    private static List<string> IdsOf(Reply list) =>
        [.. list.Expect(200).Json.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("id").GetString()!)];

    private object Body(DateTimeOffset? notBefore = null, long? waitsForMs = null) =>
        new { title = "Deploy", policy, context = new { service = "shop" }, notBefore, waitsForMs };

    private Task<Approval> AskAsync() => nodes.One.CreateAsync(Ci, Body());

    private Task<Approval> GrantOneUseAsync() => ApprovedAsync(new { allowance = new { uses = 1, forMs = 3_600_000 } });

    private async Task<Approval> ApprovedAsync(object? vote = null)
    {
        var approval = await AskAsync();
        (await approval.Approve(Ann, vote)).Expect(200);
        return approval;
    }

    private async Task<string> FreezeAsync(DateTimeOffset? until = null)
    {
        var started = await nodes.Two.PostAsync(Root, "/api/freezes", new { reason = "Incident", policies = new[] { policy }, until });
        return started.Expect(201).String("id");
    }

    private async Task LiftAsync(string id) => (await nodes.Two.SendAsync(Root, HttpMethod.Delete, "/api/freezes/" + id)).Expect(204);
}
