using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Client.Tests.Gating;

/// <summary>Runs the manual's worker, which is Worker.cs, as a separate process.</summary>
[Collection(WithService.Name)]
[Trait("Tier", "CI")]
public sealed class WorkerTests(ServiceProcess service, ITestOutputHelper output)
{
    [Fact]
    [Trait("Tier", "Release")]
    public async Task Worker_in_the_manual_runs_a_workflow()
    {
        var root = ServiceProcess.Metadata("Root");
        var program = (await File.ReadAllTextAsync(Path.Combine(root, "tests", "Approvals.Client.Tests", "Worker.cs"))).Trim();
        (await File.ReadAllTextAsync(Path.Combine(root, "docs/integrate/workflows.md"))).ShouldContain("```csharp\n" + program + "\n```");

        var run = new WorkerRun(service);
        await CompleteAsync(run, () => null);
        run.Ran().ShouldBe(["build", "test", "deploy", "announce"]);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Rollback_deploys_again_and_a_finished_run_says_that_nothing_ran()
    {
        var run = new WorkerRun(service);
        foreach (var (build, runId) in new[] { ("41", "1"), ("42", "2"), ("41", "3"), ("41", "3") })
        {
            run.HasPrinted("announce: already succeeded").ShouldBeFalse();
            using var worker = run.Start(build, runId);
            await Eventually.Async(async () =>
            {
                foreach (var request in (await RequestsAsync(run.WorkflowId)).Where(request => request.Status == ApprovalStatus.Pending))
                    await service.ClientOf("ann", "approver").ApproveAsync(request.Id);
                return worker.HasExited;
            });
            await worker.WaitForExitAsync();
            worker.ExitCode.ShouldBe(0);
        }

        run.Ran().Count(job => job == "deploy").ShouldBe(3);
        run.HasPrinted("announce: already succeeded: Nothing ran").ShouldBeTrue();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Worker_killed_at_random_moments_asks_again_only_for_an_interrupted_command_and_repeats_no_recorded_job()
    {
        var kills = Rounds.Of(5);
        var seed = Rounds.Seed();
        output.WriteLine($"APPROVALS_SEED={seed}");
        var random = new Random(seed);
        while (kills > 0)
            await CompleteAsync(new WorkerRun(service), () => kills-- > 0 ? random.Next(1, 4) : null);
    }

    public static TheoryData<bool, string, string> Kills()
    {
        var kills = new TheoryData<bool, string, string>();
        foreach (var step in (string[])["build", "test", "approval", "release", "announce"])
        {
            foreach (var signal in (string[])["TERM", "KILL"])
            {
                kills.Add(false, signal, step);
                kills.Add(true, signal, step);
            }
        }

        return kills;
    }

    [Theory]
    [InlineData(false, "TERM")]
    [InlineData(false, "KILL")]
    [InlineData(true, "TERM")]
    [InlineData(true, "KILL")]
    public Task Interrupted_deployment_does_not_overlap_and_asks_again(bool usesCli, string signal) =>
        Run_that_is_killed_at_a_step_repeats_only_that_step(usesCli, signal, "deploy");

    [Theory]
    [Trait("Tier", "Release")]
    [MemberData(nameof(Kills))]
    public async Task Run_that_is_killed_at_a_step_repeats_only_that_step(bool usesCli, string signal, string step)
    {
        var run = new WorkerRun(service) { UsesCli = usesCli };
        var isCommand = step is not ("approval" or "release");
        await using (run.Hold(step))
        {
            using var worker = run.Start();
            await Eventually.Async(async () =>
            {
                var pending = (await RequestsAsync(run.WorkflowId)).Find(request => request.Status == ApprovalStatus.Pending);
                if (pending is not null && pending.JobId != step)
                    await service.ClientOf("ann", "approver").ApproveAsync(pending.Id);
                return pending?.JobId == step || run.Ran().Contains(step);
            });
            (await WorkerRun.StopAsync(worker, signal)).ShouldBe(signal == "TERM" ? 143 : 137);
            run.HasReceivedSigterm.ShouldBe(isCommand && signal == "TERM");
            if (isCommand && signal == "KILL")
            {
                using var waiting = run.Start();
                await Eventually.Async(() => run.HasPrinted($"{step}: running: an earlier attempt is still running"));
                await WorkerRun.StopAsync(waiting, signal);
            }
        }

        await CompleteAsync(run, () => null);

        run.Ran().CountBy(job => job, StringComparer.Ordinal).ShouldAllBe(job => job.Value == (job.Key == step ? 2 : 1));
    }

    /// <summary>Restarts the worker and approves its requests until the workflow is complete.</summary>
    /// <param name="run">The workflow.</param>
    /// <param name="nextKill">
    /// The number of steps after which the next process is killed, or null to let it finish. A step is a job that ran or a request that was created.
    /// </param>
    private async Task CompleteAsync(WorkerRun run, Func<int?> nextKill)
    {
        var ann = service.ClientOf("ann", "approver");
        for (var isComplete = false; !isComplete;)
        {
            var (recorded, before) = (run.Recorded(), run.Ran().Length);
            var lastStep = before + (await RequestsAsync(run.WorkflowId)).Count + nextKill();
            using var worker = run.Start();
            await Eventually.Async(async () =>
            {
                var requests = await RequestsAsync(run.WorkflowId);
                // Checked before approving, so that a kill can hit a worker that is waiting.
                if (worker.HasExited || run.Ran().Length + requests.Count >= lastStep)
                    return true;
                foreach (var request in requests.Where(request => request.Status == ApprovalStatus.Pending))
                    await ann.ApproveAsync(request.Id);
                return false;
            }, TimeSpan.FromSeconds(120), "the workflow made no progress");
            isComplete = worker.HasExited;
            if (isComplete)
                worker.ExitCode.ShouldBe(0);
            worker.Kill();
            await worker.WaitForExitAsync();
            run.Ran().Skip(before).ShouldNotContain(job => recorded.Contains(job));
        }

        run.Ran().Distinct().ShouldBe(["build", "test", "deploy", "announce"]);
        run.ShouldHaveUsedEachApprovalOnce();
        string[] gates =
            [.. Enumerable.Repeat("approval", run.StartsOf("deploy")), .. Enumerable.Repeat("release", run.StartsOf("announce"))];
        (await RequestsAsync(run.WorkflowId)).Select(approval => approval.JobId).ShouldBe(gates, ignoreOrder: true);
    }

    private async Task<List<Approval>> RequestsAsync(string workflowId)
    {
        var client = service.ClientOf("ci", "requester");
        var found = new List<Approval>();
        await foreach (var approval in client.PendingAsync(new PendingQuery(WorkflowId: workflowId)))
            found.Add(approval);
        await foreach (var approval in client.HistoryAsync(new HistoryQuery(WorkflowId: workflowId)))
            found.Add(approval);
        return found;
    }
}
