using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;
using Approvals.Testing;

namespace Approvals.Client.Tests.Workflows;

/// <summary>Approvals of an earlier job's output, against the real server, whose idempotency rules they rely on.</summary>
[Collection(WithService.Name)]
public sealed class WorkflowOutputTests(ServiceProcess service) : IDisposable
{
    private readonly ApprovalsClient ann = service.ClientOf("ann", "approver");
    private readonly string workflowId = Guid.NewGuid().ToString();
    private readonly string journalFile = Path.GetTempFileName();
    private readonly Builder build = new();
    private JobResult deployment = JobResult.Success();
    private JobRun? deployed;

    public void Dispose() => File.Delete(journalFile);

    [Fact]
    public async Task Approvers_see_the_output_and_the_gated_job_gets_the_approved_value()
    {
        var running = RunAsync();
        var approval = await ann.ApproveAsync((await PendingAsync("one")).Id);
        (await running).Succeeded.ShouldBeTrue();
        approval.Context.GetProperty("environment").GetString().ShouldBe("production");
        ApprovalOutput.Of(deployed!.Dependencies["gate"]).Context!.Value.GetRawText().ShouldBe("""{"digest":"one"}""");
        (await ann.GetAsync(approval.Id)).Result!.Outcome.ShouldBe(ResultOutcome.Succeeded);
    }

    [Fact]
    public async Task Resumed_run_reuses_an_approval_only_for_the_same_output()
    {
        await ann.ApproveAsync(await AskAndCrashAsync("one"));
        (await RunAsync()).Succeeded.ShouldBeTrue();

        build.Output = """{"digest":"two"}""";
        deployed = null;
        var changed = RunAsync();
        await ann.RejectAsync((await PendingAsync("two")).Id, new RejectBody("No."));
        (await changed).Succeeded.ShouldBeFalse();
        deployed.ShouldBeNull();
    }

    [Fact]
    public async Task Request_for_another_output_supersedes_the_pending_request()
    {
        var one = await AskAndCrashAsync("one");
        var two = await AskAndCrashAsync("two");
        (await ann.GetAsync(one)).Decision!.SupersededBy.ShouldBe(two);
        (await AskAndCrashAsync("one")).ShouldNotBe(one);
    }

    [Fact]
    public async Task Approval_from_the_journal_is_requested_again_if_its_source_ran_again()
    {
        deployment = JobResult.Failure("It failed.");
        var first = RunAsync(journalFile);
        await ann.ApproveAsync((await PendingAsync("one")).Id);
        await first;

        build.Output = """{"digest":"two"}""";
        var resumed = RunAsync(journalFile);
        await ann.ApproveAsync((await PendingAsync("two")).Id);
        await resumed;
        ApprovalOutput.Of(deployed!.Dependencies["gate"]).Context!.Value.GetProperty("digest").GetString().ShouldBe("two");
        deployed.Dependencies["build"].Output!.Value.GetProperty("digest").GetString().ShouldBe("two");
    }

    [Fact]
    public async Task Each_attempt_of_a_resumed_run_is_recorded_with_its_result()
    {
        deployment = JobResult.Failure("It failed.");
        var first = RunAsync(journalFile);
        var id = (await ann.ApproveAsync((await PendingAsync("one")).Id)).Id;
        await first;
        await RunAsync(journalFile);
        await RunAsync(journalFile);
        deployment = JobResult.Success();
        await RunAsync(journalFile);
        await RunAsync(journalFile);
        var approval = await ann.GetAsync(id);
        (approval.Result!.Outcome, approval.Attempts).ShouldBe((ResultOutcome.Succeeded, 4));
        approval.Comments.ShouldBeEmpty();
        var events = (await ann.AuditAsync(id)).Select(entry => entry.Type).Where(type => type is "started" or "result-reported");
        events.ShouldBe(Enumerable.Repeat<string[]>(["started", "result-reported"], 4).SelectMany(attempt => attempt));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("""{"digest":null}""")]
    [InlineData("""{"digest":" "}""")]
    public async Task Missing_output_fails_the_job_without_a_request(string output)
    {
        build.Output = output;
        (await RunAsync()).Jobs["gate"].Reason.ShouldNotBeNull().ShouldContain("/build/digest, which is missing or empty");
        (await ann.PendingAsync(new PendingQuery { WorkflowId = workflowId }).ToListAsync()).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("""{"digest": "/deploy/digest"}""", "refers to 'deploy', which is not in the job's 'dependencies'.")]
    [InlineData("""{"digest": "build.digest"}""", "must be a JSON Pointer that starts with a job ID")]
    [InlineData("""{"environment": "/build"}""", "is set in both 'context' and 'contextFrom'.")]
    [InlineData("""["build"]""", "'contextFrom' must be an object")]
    public void Invalid_reference_is_refused_before_any_job_starts(string references, string error) =>
        Orchestrator(null).Validate(WorkflowWith(references)).ShouldHaveSingleItem().ShouldContain(error);

    [Theory]
    [InlineData("digest=sha256:a=b\r\n\ntag = 1\n", """{"digest":"sha256:a=b","tag":"1"}""")]
    [InlineData("""{"tags":[1]}""", """{"tags":[1]}""")]
    [InlineData("""{"a":[NaN,-Infinity,Infinity]}""", """{"a":["NaN","-Infinity","Infinity"]}""")]
    [InlineData("""{"NaN":"a \" NaN \\","b":NaN}""", """{"NaN":"a \" NaN \\","b":"NaN"}""")]
    [InlineData("\n", null)]
    public async Task Command_writes_its_output_to_a_file(string text, string? output)
    {
        var result = await WriteOutputAsync(text);
        result.Status.ShouldBe(JobStatus.Succeeded);
        (result.Output?.GetRawText()).ShouldBe(output);
    }

    [Theory]
    [InlineData("sha256:abc", 1, "must have the form name=value")]
    [InlineData("a=1\n", 2, "sets 'a' twice")]
    [InlineData("{digest}", 1, "is not a valid JSON object")]
    [InlineData("a=1", 6000, "is larger than 16 KiB")]
    public async Task Invalid_output_fails_the_command(string text, int times, string reason) =>
        (await WriteOutputAsync(string.Concat(Enumerable.Repeat(text, times)))).Reason.ShouldNotBeNull().ShouldContain(reason);

    [Theory]
    [InlineData("model=v2\nauc=0.41", true)]
    [InlineData("model=v2", false)]
    [InlineData("""{"auc": 0.41}""", false)]
    public async Task Log_says_how_to_output_a_number(string text, bool hasHint)
    {
        var log = new List<string>();
        await WriteOutputAsync(text, log.Add);
        log.Exists(line => line.EndsWith("""such as {"auc": 0.5}.""", StringComparison.Ordinal)).ShouldBe(hasHint);
    }

    private static Task<JobResult> WriteOutputAsync(string text, Action<string>? log = null)
    {
        var run = new JobRun("w", "r", new Job("build", "build", []), new Dictionary<string, JobResult>(StringComparer.Ordinal));
        var handler = new CommandJobHandler("sh", "-c", "printf %s \"$0\" >> \"$APPROVALS_JOB_OUTPUT\"", text);
        return handler.RunAsync(run with { Reporter = log }, CancellationToken.None);
    }

    private async Task<Guid> AskAndCrashAsync(string digest)
    {
        build.Output = $$"""{"digest":"{{digest}}"}""";
        using var crash = new CancellationTokenSource();
        var running = RunAsync(cancellationToken: crash.Token);
        var pending = await PendingAsync(digest);
        await crash.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(() => running);
        return pending.Id;
    }

    private async Task<Approval> PendingAsync(string digest)
    {
        Approval? found = null;
        await Eventually.Async(async () =>
        {
            var pending = await ann.PendingAsync(new PendingQuery { WorkflowId = workflowId }).ToListAsync();
            found = pending is [var only] && only.Context.GetProperty("digest").ValueEquals(digest) ? only : null;
            return found is not null;
        });
        return found!;
    }

    private Task<WorkflowResult> RunAsync(string? journal = null, CancellationToken cancellationToken = default) =>
        Orchestrator(journal).ExecuteAsync(WorkflowWith("""{"digest": "/build/digest"}"""), "run", cancellationToken);

    private Workflow WorkflowWith(string references) => Workflow.Parse($$$"""
        {"id": "{{{workflowId}}}", "jobs": [
          {"id": "build", "type": "build"},
          {"id": "gate", "type": "approval", "dependencies": ["build"], "config": {
            "contextFrom": {{{references}}}, "context": {"environment": "production"}, "title": "Deploy?", "approvers": ["user:ann"]}},
          {"id": "deploy", "type": "deploy", "dependencies": ["build", "gate"]}]}
        """);

    private WorkflowOrchestrator Orchestrator(string? journal)
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = journal, Progress = null });
        orchestrator.RegisterHandler("build", build);
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(service.ClientOf("ci", "requester")));
        orchestrator.RegisterHandler("deploy", (run, _) =>
        {
            deployed = run;
            return Task.FromResult(deployment);
        });
        return orchestrator;
    }

    /// <summary>A build that runs again when its output would be different.</summary>
    private sealed class Builder : IJobHandler
    {
        public string Output { get; set; } = """{"digest":"one"}""";

        public bool StillCounts(JobResult result) => result.Output?.GetRawText() == Output;

        public Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken) =>
            Task.FromResult(JobResult.Success(JsonElement.Parse(Output)));
    }
}
