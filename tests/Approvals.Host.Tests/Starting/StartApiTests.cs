using System.Text.Json.Nodes;
using Approvals.Actors.Changes;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Starting;

/// <summary>The requester uses one node and everyone else another, so that an answer from an outdated state fails a test.</summary>
[Collection(WithTokenIssuingNodes.Name)]
public sealed class StartApiTests(TokenIssuingNodes nodes) : IAsyncLifetime
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly object Because = new { reason = "Because" };

    private readonly string policy = Guid.NewGuid().ToString("N");

    private User Ci => User.Of($"{policy}@company.com", ["requester"]);

    public Task InitializeAsync() => PutPolicyAsync(validForMs: 3_600_000);

    public Task DisposeAsync() => Task.CompletedTask;

    /// <param name="history">What happens to the request, in order.</param>
    /// <param name="start">The status and the code of each call.</param>
    [Theory]
    [InlineData("", "408 not-decided", "409 not-decided", "404", "204", "409 not-decided", "pending")]
    [InlineData("freeze approve", "408 not-decided", "409 not-decided", "404", "204", "409 not-decided", "pending")]
    [InlineData("approve", "200", "200", "200", "200", "200", "approved")]
    [InlineData("approve start", "200", "200", "200", "200", "200", "approved")]
    [InlineData("reject", "409 not-approved", "200", "403", "200", "409 not-approved", "rejected")]
    [InlineData("cancel", "409 not-approved", "200", "410", "200", "409 not-approved", "cancelled")]
    [InlineData("reject erase", "410 erased", "200", "403", "200", "410 erased", "rejected")]
    [InlineData("approve revoke", "410 revoked", "410 expired", "410 expired", "410 expired", "410 expired", "revoked")]
    [InlineData("approve start revoke", "410 revoked", "410 expired", "410 expired", "410 expired", "410 expired", "revoked")]
    [InlineData("approve expire", "410 expired", "410 expired", "410 expired", "410 expired", "410 expired", "expired")]
    [InlineData("approve erase", "410 erased", "410 erased", "410 expired", "410 expired", "410 erased", "revoked")]
    [InlineData("approve freeze", "408 frozen", "409 frozen", "409 frozen", "409 frozen", "409 frozen", "pending")]
    [InlineData("approve start freeze", "408 frozen", "409 frozen", "409 frozen", "409 frozen", "409 frozen", "pending")]
    [InlineData("approve result freeze", "408 frozen", "409 frozen", "409 frozen", "409 frozen", "409 frozen", "pending")]
    [InlineData("approve redeem freeze", "408 frozen", "409 frozen", "409 frozen", "409 frozen", "409 frozen", "pending")]
    [InlineData("approve start freeze exempt", "200", "200", "200", "200", "200", "approved")]
    public async Task Every_route_gives_the_same_answer(
        string history, string start, string collect, string gate, string decision, string redeem, string effectiveStatus)
    {
        if (history.EndsWith("expire", StringComparison.Ordinal))
            await PutPolicyAsync(validForMs: 1);
        var id = await AskAsync();
        foreach (var step in history.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            await TakeAsync(id, step);

        (await GetAsync(id)).String("effectiveStatus").ShouldBe(effectiveStatus);
        AnswerOf(await GetAsync(id, "/gate")).ShouldBe(gate);
        AnswerOf(await GetAsync(id, "/decision")).ShouldBe(decision);
        AnswerOf(await RedeemAsync(id)).ShouldBe(redeem);
        AnswerOf(await CallAsync(id, "start")).ShouldBe(start);
        AnswerOf(await CallAsync(id, "collect")).ShouldBe(collect);
        if (!start.StartsWith("408", StringComparison.Ordinal))
            AnswerOf(await CallAsync(id, "start?wait=60")).ShouldBe(start);
    }

    [Fact]
    public async Task Waiting_start_succeeds_after_a_vote_and_is_in_the_audit_log()
    {
        var id = await AskAsync();
        var waiting = await WaitingAsync(id);

        await TakeAsync(id, "approve");

        var started = (await waiting).Expect(200);
        started.ApprovalStatus.ShouldBe("approved");
        (await CallAsync(id, "start")).Expect(200).String("collectedAt").ShouldBe(started.String("collectedAt"));
        var entry = (await GetAsync(id, "/audit")).Json.GetProperty("items").EnumerateArray().Last();
        entry.GetProperty("version").GetInt32().ShouldBe(started.Json.GetProperty("version").GetInt32());
        string[] fields = ["type", "actor", "at"];
        fields.Select(field => entry.GetProperty(field).GetString())
            .ShouldBe(["started", $"user:{Ci.Name}", started.String("collectedAt")]);
        (await GetAsync(id, "/receipt")).Expect(200);
    }

    [Fact]
    public async Task Waiting_start_succeeds_after_a_lift_and_another_run_does_not_wait()
    {
        var id = await AskAsync();
        await TakeAsync(id, "approve");
        await TakeAsync(id, "start");
        var freeze = (await TakeAsync(id, "freeze")).String("id");
        var refused = await CallAsync(id, "start");
        refused.RetryAfter.ShouldBe(TimeSpan.FromSeconds(1));
        refused.Json.GetProperty("approval").GetProperty("id").GetString().ShouldBe(id);
        refused.String("detail").ShouldContain("Incident");
        (await CallAsync(id, "start?wait=60", key: "other")).ExpectProblem(409, "already-collected");
        var waiting = await WaitingAsync(id);

        (await nodes.Two.SendAsync(Root, HttpMethod.Delete, "/api/freezes/" + freeze)).Expect(204);

        (await waiting).Expect(200);
    }

    [Fact]
    public async Task One_of_many_waiting_runs_starts()
    {
        var id = await AskAsync();
        var runs = Enumerable.Range(0, 8).Select(run => CallAsync(id, "start?wait=60", $"run-{run}", run % 2 == 0 ? nodes.One : nodes.Two));
        var answers = Task.WhenAll(runs);

        await TakeAsync(id, "approve");

        (await answers).Select(AnswerOf).Order().ShouldBe(["200", .. Enumerable.Repeat("409 already-collected", 7)]);
    }

    [Fact]
    public async Task Caller_that_has_disconnected_uses_up_nothing()
    {
        var id = await AskAsync();
        using var disconnect = new CancellationTokenSource();
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/api/approvals/{id}/start?wait=60");
        request.Headers.Authorization = new("Bearer", Ci.Token);
        var abandoned = nodes.One.Client.SendAsync(request, disconnect.Token);
        await Eventually.Async(() => IsWatched(id));
        await disconnect.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(abandoned);
        await Eventually.Async(() => !IsWatched(id));

        await TakeAsync(id, "approve");

        (await CallAsync(id, "start")).Expect(200);
    }

    [Fact]
    public async Task Only_the_requester_can_start_and_nobody_else_waits()
    {
        var path = $"/api/approvals/{await AskAsync()}/start?wait=60";

        (await nodes.One.PostAsync(Root, path)).ExpectProblem(403, "forbidden");
        (await nodes.One.PostAsync(User.Approver("stranger@company.com"), path)).ExpectProblem(404, "not-found");
    }

    [Fact]
    public async Task Refused_start_frees_no_key_and_an_erased_approval_is_not_replayed()
    {
        var rejected = (await CreateAsync("?untilCollected=true")).Expect(201).String("id");
        await TakeAsync(rejected, "reject");
        (await CallAsync(rejected, "start")).ExpectProblem(409, "not-approved");
        (await CreateAsync("?untilCollected=true")).Expect(200).String("id").ShouldBe(rejected);

        var erased = (await CreateAsync("")).Expect(201).String("id");
        await TakeAsync(erased, "approve");
        await TakeAsync(erased, "erase");
        (await CreateAsync("")).ExpectProblem(409, "revoked");
        (await CallAsync(erased, "start")).Json.TryGetProperty("approval", out _).ShouldBeFalse();
    }

    [Fact]
    public async Task Request_that_reuses_a_key_names_its_predecessor_and_its_result()
    {
        var first = (await CreateAsync("?untilCollected=true")).Expect(201).String("id");
        foreach (var step in new[] { "approve", "start", "result" })
            await TakeAsync(first, step);

        var second = (await CreateAsync("?untilCollected=true")).Expect(201).String("id");

        var services = nodes.One.Services;
        var approval = await services.GetRequiredService<IApprovalReader>().FindAsync(Guid.Parse(second), default);
        var notices = await services.GetRequiredService<RequestNoticeReader>().ReadForLiftAsync(approval!, default);
        var notice = notices.ShouldHaveSingleItem();
        (notice.Related, notice.Detail).ShouldBe((Guid.Parse(first), " and failed."));
    }

    [Theory]
    [InlineData("withdrawn", 200)]
    [InlineData("frozen", 400)]
    public async Task Waiting_program_marks_its_own_cancellation(string code, int status)
    {
        var path = $"/api/approvals/{await AskAsync()}/cancel";

        var reply = (await nodes.Two.SendAsync(Ci, HttpMethod.Post, path, null, ("Approval-Reason-Code", code))).Expect(status);

        reply.Text.Contains("\"reasonCode\":\"withdrawn\"", StringComparison.Ordinal).ShouldBe(status == 200);
    }

    private static string AnswerOf(Reply reply) =>
        reply.Status >= 400 && reply.Json.TryGetProperty("code", out var code) ? $"{reply.Status} {code}" : $"{reply.Status}";

    private async Task PutPolicyAsync(int validForMs)
    {
        var document = JsonNode.Parse($$"""
            {
              "requesters": ["user:{{Ci.Name}}"], "approvers": ["user:ann@company.com"], "audiences": ["vault"],
              "validForMs": {{validForMs}}
            }
            """);
        (await nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + policy, document)).Status.ShouldBeOneOf(200, 201);
    }

    private async Task<string> AskAsync() => (await nodes.One.CreateAsync(Ci, new { title = "Deploy", policy })).Id;

    private Task<Reply> CreateAsync(string query) =>
        nodes.One.SendAsync(Ci, HttpMethod.Post, "/api/approvals" + query, new { title = "Deploy", policy }, ("Idempotency-Key", "job"));

    private Task<Reply> GetAsync(string id, string route = "") => nodes.One.GetAsync(Ci, $"/api/approvals/{id}{route}");

    private Task<Reply> RedeemAsync(string id) => nodes.One.PostAsync(Ci, $"/api/approvals/{id}/redeem", new { audience = "vault" });

    private Task<Reply> CallAsync(string id, string route, string key = "run", Service? node = null) =>
        (node ?? nodes.One).SendAsync(Ci, HttpMethod.Post, $"/api/approvals/{id}/{route}", null, ("Idempotency-Key", key));

    private bool IsWatched(string id) => nodes.One.Services.GetRequiredService<ChangeFeed>().SubscribedIds.Contains(Guid.Parse(id));

    /// <summary>Returns the response of a start that has begun to wait.</summary>
    private async Task<Task<Reply>> WaitingAsync(string id)
    {
        var waiting = CallAsync(id, "start?wait=60");
        await Eventually.Async(() => IsWatched(id));
        waiting.IsCompleted.ShouldBeFalse();
        return waiting;
    }

    private async Task<Reply> TakeAsync(string id, string step)
    {
        if (step == "expire")
            await Eventually.Async(async () => (await GetAsync(id)).String("effectiveStatus") == "expired");
        var path = $"/api/approvals/{id}/{step}";
        var reply = await (step switch
        {
            "approve" => nodes.Two.PostAsync(Ann, path),
            "reject" => nodes.Two.PostAsync(Ann, path, Because),
            "start" => CallAsync(id, step, node: nodes.Two),
            "redeem" => RedeemAsync(id),
            "result" => nodes.Two.PostAsync(Ci, path, new { outcome = "failed" }),
            "freeze" => nodes.Two.PostAsync(Root, "/api/freezes", new { reason = "Incident", policies = new[] { policy } }),
            "expire" => GetAsync(id),
            _ => nodes.Two.PostAsync(Root, path, Because),
        });
        return reply.Expect(step == "freeze" ? 201 : 200);
    }
}
