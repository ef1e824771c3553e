using System.Text.Json;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Starting;

/// <summary>Attempts, starts without a claim, and nested gates. Starts and results use different nodes.</summary>
[Collection(WithTokenIssuingNodes.Name)]
[Trait("Tier", "CI")]
public sealed class AttemptApiTests(TokenIssuingNodes nodes)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly string[] Approvers = ["user:ann@company.com"];
    private static readonly object Reporting = new { reportsResult = true };
    private static readonly object Replay = new { claim = false };
    private static readonly object ReportingReplay = new { claim = false, reportsResult = true };

    private readonly User ci = User.Of($"ci-{Guid.NewGuid():N}@company.com", ["requester"]);

    [Fact]
    public async Task Each_attempt_after_a_failure_has_a_start_and_a_result()
    {
        var id = await ApprovedAsync();
        for (var attempt = 1; attempt <= 4; attempt++)
        {
            (await StartAsync(id, Reporting)).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(attempt);
            (await StartAsync(id, Reporting)).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(attempt);
            (await GetAsync(id)).Json.TryGetProperty("retrying", out _).ShouldBe(attempt > 1);
            var outcome = attempt < 4 ? "failed" : "succeeded";
            var reported = (await ReportAsync(id, outcome)).Expect(200);
            reported.Json.GetProperty("result").GetProperty("outcome").GetString().ShouldBe(outcome);
            (await ReportAsync(id, outcome)).Expect(200);
            (await ReportAsync(id, attempt < 4 ? "succeeded" : "failed")).ExpectProblem(409, "already-reported");
        }

        (await StartAsync(id, Reporting)).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(4);
        (await UsesOfAsync(id)).ShouldBe(Enumerable.Repeat<string[]>(["started", "result-reported"], 4).SelectMany(pair => pair));
        (await nodes.One.GetAsync(ci, $"/api/approvals/{id}/receipt")).Expect(200);
    }

    [Fact]
    public async Task Only_the_same_run_opens_an_attempt_and_only_while_the_approval_is_valid()
    {
        var id = await ApprovedAsync();
        (await StartAsync(id, Reporting)).Expect(200);
        (await ReportAsync(id, "failed")).Expect(200);

        (await StartAsync(id, Reporting, "other")).ExpectProblem(409, "already-collected");
        (await StartAsync(id, null)).Expect(200);
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/revoke", new { reason = "Stop" })).Expect(200);
        (await StartAsync(id, Reporting)).ExpectProblem(410, "revoked");

        (await UsesOfAsync(id)).ShouldBe(["started", "result-reported"]);
    }

    [Fact]
    public async Task Late_copy_of_a_report_does_not_end_the_next_attempt()
    {
        var (id, next) = (await ApprovedAsync(), await ApprovedAsync());
        (await StartAsync(id, Reporting)).Expect(200);
        (await ReportAsync(id, "failed", ("Idempotency-Key", "first"))).Expect(200);
        (await StartAsync(id, Reporting)).Expect(200);

        (await ReportAsync(id, "failed", ("Idempotency-Key", "first"))).Expect(200);

        (await StartAsync(next, Reporting, "next")).ExpectProblem(408, "in-progress");
        (await ReportAsync(id, "succeeded")).Expect(200);
        (await StartAsync(next, Reporting, "next")).Expect(200);
    }

    [Theory]
    [InlineData(false, 200)]
    [InlineData(true, 412)]
    public async Task Result_accepts_the_tag_from_before_the_start_if_nothing_else_happened(bool hasComment, int status)
    {
        var id = await ApprovedAsync();
        var version = (await GetAsync(id)).Json.GetProperty("version").GetInt32();
        (await nodes.One.PostAsync(ci, $"/api/approvals/{id}/collect")).Expect(200);
        if (hasComment)
            (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/comments", new { text = "Wait" })).Expect(201);

        (await ReportAsync(id, "succeeded", ("If-Match", $"\"{version}\""))).Status.ShouldBe(status);
    }

    [Fact]
    public async Task Replays_pass_until_a_newer_request_has_started()
    {
        var first = await ApprovedAsync();
        (await StartAsync(first, Replay, "one")).Expect(200).Json.GetProperty("collectedAt").ValueKind.ShouldBe(JsonValueKind.Null);
        var second = await ApprovedAsync();
        (await StartAsync(first, Replay, "two")).Expect(200);

        (await StartAsync(second, Replay)).Expect(200);

        var refused = await StartAsync(first, Replay);
        refused.ExpectProblem(409, "superseded");
        refused.String("detail").ShouldContain(second);
        (await StartAsync(first, null)).ExpectProblem(409, "superseded");
        (await GetAsync(first)).String("effectiveStatus").ShouldBe("revoked");
        (await UsesOfAsync(first)).ShouldBe(["started"]);
    }

    [Fact]
    public async Task Repeated_create_of_a_superseded_replay_names_the_newer_request_and_the_remedy()
    {
        var body = new { title = "Deploy", approvers = Approvers, concurrency = "production" };
        var first = (await CreateAsync()).Expect(201).String("id");
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{first}/approve")).Expect(200);
        (await StartAsync(first, ReportingReplay)).Expect(200);
        (await ReportAsync(first, "succeeded")).Expect(200);
        var second = await ApprovedAsync();
        (await StartAsync(second, Replay)).Expect(200);

        var refused = await CreateAsync();

        refused.ExpectProblem(409, "revoked");
        refused.String("detail").ShouldContain(second);
        refused.String("detail").ShouldEndWith("set concurrency only on the last one.");

        Task<Reply> CreateAsync() => nodes.One.SendAsync(ci, HttpMethod.Post, "/api/approvals", body, ("Idempotency-Key", "step"));
    }

    [Fact]
    public async Task One_claim_succeeds_after_a_replay_and_never_waits_for_it()
    {
        var (first, second) = (await ApprovedAsync(), await ApprovedAsync());
        (await StartAsync(first, ReportingReplay)).Expect(200);
        (await StartAsync(first, ReportingReplay, "restarted")).Expect(200);
        (await StartAsync(second, Replay)).ExpectProblem(408, "in-progress");

        (await StartAsync(first, null, "worker")).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(2);

        (await StartAsync(first, null, "another")).ExpectProblem(409, "already-collected");
        (await StartAsync(first, Replay)).Expect(200);
        (await StartAsync(second, Replay)).ExpectProblem(408, "in-progress");
        (await ReportAsync(first, "succeeded")).Expect(200);
        (await StartAsync(second, Replay)).Expect(200);
    }

    [Fact]
    public async Task Replay_that_reports_is_another_attempt_even_after_a_success()
    {
        var id = await ApprovedAsync(concurrency: null);
        (await StartAsync(id, ReportingReplay)).Expect(200);
        (await ReportAsync(id, "succeeded")).Expect(200);

        (await StartAsync(id, ReportingReplay)).Expect(200);

        (await ReportAsync(id, "failed")).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(2);
    }

    [Fact]
    public async Task Replay_by_another_process_takes_over_the_group_and_the_result()
    {
        var (id, next) = (await ApprovedAsync(), await ApprovedAsync());
        (await StartAsync(id, ReportingReplay, "timed-out")).Expect(200);
        (await StartAsync(id, ReportingReplay, "retry")).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(2);
        (await StartAsync(id, ReportingReplay, "retry")).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(2);

        (await ReportAsync(id, "failed", ("Approval-Attempt", "1"))).ExpectProblem(409, "already-reported");

        (await StartAsync(next, Replay)).ExpectProblem(408, "in-progress");
        (await ReportAsync(id, "succeeded", ("Approval-Attempt", "two"))).ExpectProblem(400, "invalid-request");
        (await ReportAsync(id, "succeeded", ("Approval-Attempt", "2"))).Expect(200);
        (await StartAsync(next, Replay)).Expect(200);
    }

    [Fact]
    public async Task Claim_by_another_process_takes_over_the_group_and_the_result()
    {
        var (id, next) = (await ApprovedAsync(), await ApprovedAsync());
        (await StartAsync(id, ReportingReplay, "replay")).Expect(200);
        (await StartAsync(id, Reporting, "claim")).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(2);
        (await StartAsync(id, Reporting, "claim")).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(2);

        (await ReportAsync(id, "succeeded", ("Approval-Attempt", "1"))).ExpectProblem(409, "already-reported");

        (await StartAsync(next, Reporting, "next")).ExpectProblem(408, "in-progress");
        (await ReportAsync(id, "failed", ("Approval-Attempt", "2"))).Expect(200);
        (await StartAsync(next, Reporting, "next")).Expect(200);
    }

    [Theory]
    [InlineData("production", true, "same", 1)]
    [InlineData("production", false, "other", 1)]
    [InlineData(null, true, "other", 2)]
    public async Task Claim_is_another_attempt_only_if_another_process_owes_a_result(string? group, bool owes, string key, int attempts)
    {
        var id = await ApprovedAsync(group);
        (await StartAsync(id, owes ? ReportingReplay : Replay, "same")).Expect(200);

        (await StartAsync(id, Reporting, key)).Expect(200).Json.GetProperty("attempts").GetInt32().ShouldBe(attempts);
    }

    [Theory]
    [InlineData("Approval-Attempt", "7", "already-reported", "1")]
    [InlineData("Approval-Run", "other", "already-collected", "run")]
    public async Task Result_of_another_attempt_or_run_is_refused_and_frees_nothing(string header, string other, string code, string own)
    {
        var (id, next) = (await ApprovedAsync(), await ApprovedAsync());
        (await StartAsync(id, Reporting)).Expect(200);

        (await ReportAsync(id, "failed", (header, other))).ExpectProblem(409, code);

        (await UsesOfAsync(id)).ShouldBe(["started"]);
        (await StartAsync(next, Reporting, "next")).ExpectProblem(408, "in-progress");
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/revoke", new { reason = "Stop" })).Expect(200);
        (await ReportAsync(id, "failed", (header, own))).Expect(200);
        (await StartAsync(next, Reporting, "next")).Expect(200);
    }

    [Fact]
    public async Task Run_whose_start_never_arrived_cannot_report()
    {
        var id = await ApprovedAsync();

        (await ReportAsync(id, "failed", ("Approval-Run", "run"))).ExpectProblem(409, "already-collected");
        (await ReportAsync(id, "failed", ("Approval-Run", "not a key"))).ExpectProblem(400, "invalid-request");

        (await UsesOfAsync(id)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Replay_without_a_group_or_a_result_is_only_a_check()
    {
        var id = await ApprovedAsync(concurrency: null);
        (await StartAsync(id, Replay)).Expect(200);
        (await nodes.One.PostAsync(Ann, $"/api/approvals/{id}/start", Replay)).Expect(403);
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/revoke", new { reason = "Stop" })).Expect(200);

        (await StartAsync(id, Replay)).ExpectProblem(410, "revoked");

        (await UsesOfAsync(id)).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(null)]
    [InlineData("production")]
    public async Task Replay_waits_during_a_freeze_that_began_after_its_first_start(string? concurrency)
    {
        var policy = Guid.NewGuid().ToString("N");
        (await nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + policy, new { approvers = Approvers })).Expect(201);
        var id = (await nodes.One.PostAsync(ci, "/api/approvals", new { title = "Deploy", policy, concurrency })).Expect(201).String("id");
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/approve")).Expect(200);
        (await StartAsync(id, Replay)).Expect(200);

        (await nodes.Two.PostAsync(Root, "/api/freezes", new { reason = "Incident", policies = new[] { policy } })).Expect(201);

        (await StartAsync(id, Replay)).ExpectProblem(408, "frozen");
    }

    [Fact]
    public async Task Nested_request_leaves_the_group_only_while_an_enclosing_action_holds_it()
    {
        var outer = await ApprovedAsync();
        (await StartAsync(outer, Reporting)).Expect(200);
        var newer = (await AskAsync("production")).String("id");
        var enclosing = $"not-an-id, {outer}, {Guid.NewGuid()}";

        var inner = await AskAsync("production", enclosing);

        inner.Json.GetProperty("concurrency").ValueKind.ShouldBe(JsonValueKind.Null);
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{inner.String("id")}/approve")).Expect(200);
        (await StartAsync(inner.String("id"), Reporting, "inner")).Expect(200);
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{newer}/approve")).Expect(200);
        (await StartAsync(newer, Reporting, "newer")).ExpectProblem(408, "in-progress");
        (await AskAsync("staging", enclosing)).String("concurrency").ShouldBe("staging");
        (await ReportAsync(outer, "succeeded")).Expect(200);
        (await AskAsync("production", enclosing)).String("concurrency").ShouldBe("production");
    }

    private async Task<Reply> AskAsync(string? concurrency, string enclosing = "")
    {
        var body = new { title = "Deploy", approvers = Approvers, concurrency };
        return (await nodes.One.SendAsync(ci, HttpMethod.Post, "/api/approvals", body, ("Enclosing-Approvals", enclosing))).Expect(201);
    }

    private async Task<string> ApprovedAsync(string? concurrency = "production")
    {
        var id = (await AskAsync(concurrency)).String("id");
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/approve")).Expect(200);
        return id;
    }

    private Task<Reply> GetAsync(string id) => nodes.Two.GetAsync(ci, $"/api/approvals/{id}");

    private Task<Reply> StartAsync(string id, object? body, string run = "run") =>
        nodes.One.SendAsync(ci, HttpMethod.Post, $"/api/approvals/{id}/start", body, ("Idempotency-Key", run));

    private Task<Reply> ReportAsync(string id, string outcome, params (string, string)[] headers) =>
        nodes.Two.SendAsync(ci, HttpMethod.Post, $"/api/approvals/{id}/result", new { outcome }, headers);

    private async Task<IEnumerable<string?>> UsesOfAsync(string id)
    {
        var audit = (await nodes.One.GetAsync(ci, $"/api/approvals/{id}/audit")).Expect(200);
        return audit.Json.GetProperty("items").EnumerateArray()
            .Select(entry => entry.GetProperty("type").GetString())
            .Where(type => type is "started" or "result-reported");
    }
}
