using System.Collections.Concurrent;
using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Workflows;

/// <summary>The results that a workflow reports. The server is a fake, so that a fault happens at an exact step.</summary>
public sealed class WorkflowResultTests : IAsyncLifetime
{
    private readonly string journalFile = Path.GetTempFileName();
    private readonly ConcurrentQueue<JobProgress> progress = new();
    private readonly Dictionary<string, Func<JobResult>> jobs = new(StringComparer.Ordinal);
    private readonly List<Guid> asked = [];
    private FakeService service = null!;

    public async Task InitializeAsync() => service = await FakeService.StartAsync();

    public async Task DisposeAsync()
    {
        File.Delete(journalFile);
        await service.DisposeAsync();
    }

    [Fact]
    public async Task Consecutive_approvals_get_the_result_of_all_jobs_after_them()
    {
        var running = RunAsync([Gate("dba"), Gate("cto", "dba"), Work("deploy", "cto"), Work("announce", "deploy")]);
        Guid[] ids = [await DecideAsync(), await DecideAsync()];
        await running;
        foreach (var id in ids)
            ReportsFor(id).ShouldBe(["succeeded: Jobs that succeeded: announce, deploy."]);
    }

    [Fact]
    public async Task Failure_names_the_jobs_but_not_their_errors()
    {
        jobs["deploy"] = () => JobResult.Failure("password=secret");
        var running = RunAsync([Gate("gate"), Work("prepare", "gate"), Work("deploy", "prepare"), Work("announce", "deploy")]);
        var id = await DecideAsync();
        await running;
        ReportsFor(id).ShouldBe(["failed: Jobs that failed: deploy. Jobs that were skipped: announce. Jobs that succeeded: prepare."]);
    }

    [Fact]
    public async Task Approval_gets_its_result_while_the_approval_of_the_next_stage_is_pending()
    {
        var running = RunAsync([Gate("test"), Work("staging", "test"), Gate("release", "staging"), Work("production", "release")]);
        var test = await DecideAsync();
        await service.SeenAsync(_ => ReportsFor(test).Any());
        var release = await DecideAsync("rejected");
        await running;
        ReportsFor(test).ShouldBe(["succeeded: Jobs that succeeded: staging."]);
        ReportsFor(release).ShouldBeEmpty();
    }

    [Fact]
    public async Task Start_after_a_failed_result_gets_a_result_too()
    {
        jobs["staging"] = () => JobResult.Failure("It failed.");
        var running = RunAsync(
        [
            Gate("test"), Work("staging", "test"), Work("build", "test"), Gate("release", "build"), Work("production", "release"),
        ]);
        var test = await DecideAsync();
        await service.SeenAsync(_ => ReportsFor(test).Any());
        await DecideAsync();
        await running;
        ReportsFor(test).Count().ShouldBe(2);
    }

    [Fact]
    public async Task Command_is_enclosed_by_its_approvals_but_a_later_gate_is_not()
    {
        var ordered = JsonElement.Parse("""{"title":"Deploy?","concurrency":"production"}""");
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { Progress = new Recorder(progress) });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(service.Client()));
        orchestrator.RegisterHandler("work", new CommandJobHandler("printenv", "APPROVALS_ENCLOSING_IDS"));
        Job[] workflow = [Gate("dba"), new("cto", "approval", ["dba"], ordered), Work("deploy", "cto")];
        var running = orchestrator.ExecuteAsync(new Workflow("w", workflow));
        string[] ids = [$"{await DecideAsync()}", $"{await DecideAsync()}"];
        await running;
        progress.Single(line => line is { JobId: "deploy", Stage: JobStage.Running }).Message!.Split(',').ShouldBe(ids, ignoreOrder: true);
        service.Requests.ShouldAllBe(request => !request.Headers.ContainsKey("Enclosing-Approvals"));
    }

    [Fact]
    public async Task Approval_under_which_no_job_ran_gets_no_result()
    {
        var running = RunAsync([Gate("dba"), Gate("cto", "dba"), Work("deploy", "cto")]);
        var dba = await DecideAsync();
        await DecideAsync("rejected");
        await running;
        ReportsFor(dba).ShouldBeEmpty();
    }

    [Fact]
    public async Task Each_request_of_a_renewed_approval_gets_the_result_of_its_own_jobs()
    {
        jobs["prepare"] = () =>
        {
            service.ApproveUntil(asked[0], DateTimeOffset.UnixEpoch);
            return JobResult.Success();
        };
        jobs["deploy"] = () => JobResult.Failure("It failed.");
        var running = RunAsync([Gate("gate"), Work("prepare", "gate"), Work("deploy", "prepare")]);
        var expired = await DecideAsync();
        var renewed = await DecideAsync();
        await running;
        ReportsFor(expired).ShouldBe(["succeeded: Jobs that succeeded: prepare."]);
        ReportsFor(renewed).ShouldBe(["failed: Jobs that failed: deploy."]);
    }

    [Fact]
    public async Task Approval_that_is_renewed_for_the_next_stage_keeps_the_result_of_its_own_stage()
    {
        jobs["migrate"] = () =>
        {
            service.ApproveUntil(asked[0], DateTimeOffset.UnixEpoch);
            return JobResult.Success();
        };
        jobs["deploy"] = () => JobResult.Failure("It failed.");
        var running = RunAsync(
        [
            Gate("test"), Work("staging", "test"), Gate("release", "staging"), Work("migrate", "release"), Work("deploy", "migrate"),
        ]);
        await DecideAsync();
        var release = await DecideAsync();
        var renewed = await DecideAsync();
        await running;
        ReportsFor(renewed).ShouldBe(["succeeded: Jobs that succeeded: staging."]);
        ReportsFor(release).ShouldBe(["failed: Jobs that failed: deploy. Jobs that succeeded: migrate."]);
    }

    [Fact]
    public async Task Interrupted_run_reports_nothing_and_the_resumed_run_includes_its_jobs()
    {
        using var crash = new CancellationTokenSource();
        jobs["prepare"] = () =>
        {
            crash.Cancel();
            return JobResult.Success();
        };
        Job[] workflow = [Gate("gate"), Work("prepare", "gate"), Work("deploy", "prepare")];
        var running = RunAsync(workflow, crash.Token);
        var id = await DecideAsync();
        await Should.ThrowAsync<OperationCanceledException>(() => running);
        ReportsFor(id).ShouldBeEmpty();

        await RunAsync(workflow);
        ReportsFor(id).ShouldBe(["succeeded: Jobs that succeeded: deploy, prepare."]);
    }

    [Theory]
    [InlineData(404)]
    [InlineData(503)]
    public async Task Failed_report_does_not_fail_the_workflow_and_is_repeated_by_a_resumed_run(int status)
    {
        jobs["deploy"] = () =>
        {
            for (var i = 0; i < new ApprovalsClientOptions().MaxAttempts; i++)
                service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(status));
            return JobResult.Success();
        };
        Job[] workflow = [Gate("gate"), Work("deploy", "gate")];
        var running = RunAsync(workflow);
        var id = await DecideAsync();
        (await running).Succeeded.ShouldBeTrue();
        progress.Any(line => line.Message?.Contains("could not be reported", StringComparison.Ordinal) == true).ShouldBeTrue();

        service.PlannedMisbehaviours.Clear();
        service.Requests.Clear();
        await RunAsync(workflow);
        ReportsFor(id).ShouldBe(["succeeded: Jobs that succeeded: deploy."]);
    }

    [Fact]
    public void Message_about_many_jobs_fits_the_limit()
    {
        var many = Enumerable.Range(0, 3000).Select(number => Work($"job\t{number}", "gate")).ToList();
        var results = new ApprovalResults(new Workflow("w", [Gate("gate"), .. many]), job => job.Type == "approval");
        foreach (var job in many)
            results.Use(job.Id, new Dictionary<string, Guid>(StringComparer.Ordinal) { ["gate"] = Guid.Empty });
        var statuses = many.Index().ToDictionary(job => job.Item.Id, job => (JobStatus)(job.Index % 3), StringComparer.Ordinal);
        var report = results.ReportsOf("gate", statuses).ShouldHaveSingleItem().Report;
        report.Outcome.ShouldBe(ResultOutcome.Failed);
        report.Message.ShouldNotBeNull().Length.ShouldBeLessThanOrEqualTo(2000);
        report.Message.ShouldNotContain("\t");
        report.Message.ShouldEndWith(" not listed.");
    }

    private static Job Gate(string id, params string[] after) => new(id, "approval", after, JsonElement.Parse("""{"title":"Deploy?"}"""));

    private static Job Work(string id, params string[] after) => new(id, "work", after);

    private Task<WorkflowResult> RunAsync(Job[] workflow, CancellationToken cancellationToken = default)
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = journalFile, Progress = new Recorder(progress) });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(service.Client()));
        orchestrator.RegisterHandler("work", (run, _) =>
            Task.FromResult(jobs.GetValueOrDefault(run.Job.Id)?.Invoke() ?? JobResult.Success()));
        return orchestrator.ExecuteAsync(new Workflow("w", workflow), cancellationToken: cancellationToken);
    }

    private async Task<Guid> DecideAsync(string outcome = "approved")
    {
        var id = await service.PolledApprovalAsync([.. asked]);
        asked.Add(id);
        service.Decide(id, outcome);
        return id;
    }

    private IEnumerable<string> ReportsFor(Guid id) => service.Requests
        .Where(request => request.Path == $"/api/approvals/{id}/result")
        .Select(request => JsonElement.Parse(request.Body))
        .Select(report => $"{report.GetProperty("outcome")}: {report.GetProperty("message")}");

    private sealed class Recorder(ConcurrentQueue<JobProgress> lines) : IProgress<JobProgress>
    {
        public void Report(JobProgress value) => lines.Enqueue(value);
    }
}
