using System.Collections.Concurrent;
using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;
using Approvals.Testing;

namespace Approvals.Client.Tests.Workflows;

/// <summary>Workflows in a concurrency group. A rule approves every request, so only the order makes a run wait.</summary>
[Collection(WithService.Name)]
public sealed class WorkflowOrderTests(ServiceProcess service) : IProgress<JobProgress>
{
    private readonly string name = Guid.NewGuid().ToString("N");
    private readonly ConcurrentQueue<string> lines = new();

    private ApprovalsClient Client => field ??= service.ClientOf(name, "requester");

    private JsonElement Gate => JsonElement.Parse($$$"""
        {"title": "Deploy", "workflowId": "{{{name}}}", "concurrency": "production", "approvers": ["user:ann"],
         "autoApprove": {"not": {"path": "/risk", "op": "exists"}} }
        """);

    void IProgress<JobProgress>.Report(JobProgress value) => lines.Enqueue(value.Message ?? "");

    [Fact]
    public async Task Run_says_what_it_waits_for_and_starts_after_the_result()
    {
        var first = await AskAsync();
        await Client.StartReportingResultAsync(first);
        var running = RunAsync(_ => Task.CompletedTask, Approval("gate"), Step("deploy", "gate"));
        await Eventually.Async(() => lines.Any(line => line.Contains($"--running {first}", StringComparison.Ordinal)));
        running.IsCompleted.ShouldBeFalse();

        await Client.ReportResultAsync(first, new ResultReport(ResultOutcome.Succeeded));

        (await running).Succeeded.ShouldBeTrue();
        await ShouldBeFreeAsync();
    }

    [Fact]
    public async Task Two_gates_of_one_run_hold_the_group_during_every_job_and_never_wait_for_each_other()
    {
        var heldDuring = new ConcurrentQueue<string>();

        var result = await RunAsync(
            async job => heldDuring.Enqueue((await Client.GetAsync(await AskAsync())).Running is null ? "" : job),
            Approval("first"), Step("canary", "first"), Approval("second", "canary"), Step("rollout", "second"));

        result.Succeeded.ShouldBeTrue();
        heldDuring.ShouldBe(["canary", "rollout"]);
        await ShouldBeFreeAsync();
    }

    [Fact]
    public async Task Later_gate_of_an_older_run_does_not_replace_a_newer_run()
    {
        var newer = Guid.Empty;
        Job[] jobs = [Approval("first"), Step("migrate", "first"), Approval("second", "migrate"), Step("deploy", "second")];

        var result = await RunAsync(async job => newer = job == "migrate" ? await AskAsync() : newer, jobs);

        result.Succeeded.ShouldBeTrue(string.Join('\n', lines));
        (await Client.StartAsync(newer)).CollectedAt.ShouldNotBeNull();
    }

    [Fact]
    public async Task Gate_that_its_own_run_has_overtaken_still_starts_its_job()
    {
        Job[] jobs = [Approval("first"), Step("wait"), Approval("second", "wait"), Step("a", "second"), Step("b", "a", "first")];

        var result = await RunAsync(job => job == "wait" ? FirstGateAsync() : Task.CompletedTask, jobs);

        result.Succeeded.ShouldBeTrue(string.Join('\n', lines));
        await ShouldBeFreeAsync();

        Task FirstGateAsync() => Eventually.Async(async () => await Client.HistoryAsync(new() { WorkflowId = name }).AnyAsync());
    }

    [Fact]
    public async Task Parallel_gates_for_the_same_job_do_not_replace_each_other()
    {
        var config = JsonElement.Parse("""{"title": "Deploy", "concurrency": "production"}""");
        Job[] jobs = [new("first", "approval", [], config), new("second", "approval", [], config), Step("deploy", "first", "second")];
        var running = RunAsync(_ => Task.CompletedTask, jobs);
        await Eventually.Async(() => lines.Count(line => line.Contains("/approvals/", StringComparison.Ordinal)) == 2);

        var pending = await Client.PendingAsync(new() { WorkflowId = name }).ToListAsync();
        pending.Count(request => request.Concurrency == "production").ShouldBe(1);
        foreach (var request in pending)
            await service.ClientOf("ann", "approver").ApproveAsync(request.Id);

        (await running).Succeeded.ShouldBeTrue();
    }

    [Fact]
    public async Task Later_job_does_not_continue_after_a_newer_run_has_started()
    {
        var result = await RunAsync(
            async _ => await Client.CollectAsync(await AskAsync()), Approval("gate"), Step("migrate", "gate"), Step("deploy", "migrate"));

        result.Jobs["deploy"].Status.ShouldBe(JobStatus.Skipped);
        result.Jobs["gate"].Reason.ShouldNotBeNull().ShouldContain("A newer request in the same concurrency group has started");
        await ShouldBeFreeAsync();
    }

    [Fact]
    public async Task Interrupted_run_frees_the_group()
    {
        using var stop = new CancellationTokenSource();
        var workflow = new Workflow(name, [Approval("gate"), Step("migrate", "gate"), Step("deploy", "migrate")]);

        var running = OrchestratorOf(_ => stop.CancelAsync()).ExecuteAsync(workflow, "7", stop.Token);

        await Should.ThrowAsync<OperationCanceledException>(running);
        await ShouldBeFreeAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Run_asks_again_for_a_changed_command_only_if_it_is_the_newest(bool hasNewerRun)
    {
        var script = Path.Combine(Directory.CreateTempSubdirectory("approvals-order-").FullName, "deploy.sh");
        await File.WriteAllTextAsync(script, "true");
        var orchestrator = OrchestratorOf(async _ =>
        {
            await File.WriteAllTextAsync(script, "exit 0");
            if (hasNewerRun)
                await AskAsync();
        });
        orchestrator.RegisterHandler("script", new CommandJobHandler("sh", script));
        var workflow = new Workflow(name, [Approval("gate"), Step("migrate", "gate"), new Job("deploy", "script", ["migrate"])]);

        var result = await orchestrator.ExecuteAsync(workflow, "7").WaitAsync(Eventually.DefaultDeadline);

        Directory.Delete(Path.GetDirectoryName(script)!, recursive: true);
        result.Jobs["gate"].ErrorCode.ShouldBe(hasNewerRun ? ErrorCodes.Superseded : null, string.Join('\n', lines));
        result.Jobs["deploy"].Status.ShouldBe(hasNewerRun ? JobStatus.Skipped : JobStatus.Succeeded);
        (await Client.HistoryAsync(new() { WorkflowId = name }).CountAsync()).ShouldBe(2);
        await ShouldBeFreeAsync();
    }

    private static Job Step(string id, params string[] dependencies) => new(id, "step", dependencies);

    private Job Approval(string id, params string[] dependencies) => new(id, "approval", dependencies, Gate);

    private async Task<Guid> AskAsync() => (await Client.CreateAsync(Gate.Deserialize<CreateApproval>(JsonSerializerOptions.Web)!)).Id;

    private async Task ShouldBeFreeAsync() => (await Client.GetAsync(await AskAsync())).Running.ShouldBeNull();

    private Task<WorkflowResult> RunAsync(Func<string, Task> step, params Job[] jobs) =>
        OrchestratorOf(step).ExecuteAsync(new Workflow(name, jobs), "7").WaitAsync(Eventually.DefaultDeadline);

    private WorkflowOrchestrator OrchestratorOf(Func<string, Task> step)
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { Progress = this });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(Client));
        orchestrator.RegisterHandler("step", new StepHandler(step));
        return orchestrator;
    }

    private sealed class StepHandler(Func<string, Task> step) : IJobHandler
    {
        public async Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
        {
            await step(run.Job.Id);
            return JobResult.Success();
        }
    }
}
