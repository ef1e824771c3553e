using System.Text.Json;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Workflows;

public sealed class WorkflowTests : IAsyncLifetime
{
    private static readonly JsonElement Ask = JsonElement.Parse("""{"title":"Deploy?","approvers":["user:ann"]}""");
    private readonly List<string> ran = [];
    private readonly List<JobProgress> progress = [];
    private readonly string journalFile = Path.Combine(Path.GetTempPath(), Guid.NewGuid() + ".journal");
    private FakeService service = null!;

    public async Task InitializeAsync() => service = await FakeService.StartAsync();

    public async Task DisposeAsync()
    {
        File.Delete(journalFile);
        await service.DisposeAsync();
    }

    [Fact]
    public async Task Jobs_after_an_approval_run_when_it_is_approved()
    {
        var running = Orchestrator().ExecuteAsync(Pipeline());
        service.Decide(await service.PolledApprovalAsync(), "approved");
        var result = await running;
        result.Succeeded.ShouldBeTrue();
        ran.ShouldBe(["build", "deploy"]);
        var sent = JsonElement.Parse(service.Requests.Single(request => request.Path == "/api/approvals").Body);
        (sent.GetProperty("workflowId").GetString(), sent.GetProperty("jobId").GetString()).ShouldBe(("pipeline", "gate"));
    }

    [Fact]
    public async Task Approval_job_goes_on_while_the_service_does_not_answer()
    {
        for (var i = 0; i < 12; i++)
            service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503, retryAfter: "0", before: i % 2 == 0));
        var running = Orchestrator().ExecuteAsync(Pipeline());
        service.Decide(await service.PolledApprovalAsync(), "approved");
        (await running).Succeeded.ShouldBeTrue();
        service.Created.ShouldBe(1);
        progress.Count(report => report.Message?.StartsWith("Waiting for the server: ", StringComparison.Ordinal) == true).ShouldBe(1);
    }

    [Theory]
    [InlineData("rejected")]
    [InlineData("cancelled")]
    public async Task Jobs_after_an_approval_are_skipped_when_it_is_not_approved(string outcome)
    {
        var running = Orchestrator().ExecuteAsync(Pipeline());
        service.Decide(await service.PolledApprovalAsync(), outcome, "No.");
        var result = await running;
        result.Succeeded.ShouldBeFalse();
        result.Jobs["gate"].Status.ShouldBe(JobStatus.Failed);
        result.Jobs["gate"].Reason!.ShouldContain(outcome);
        result.Jobs["deploy"].Status.ShouldBe(JobStatus.Skipped);
        ran.ShouldBe(["build"]);
    }

    [Fact]
    public async Task Jobs_that_do_not_depend_on_each_other_run_at_the_same_time()
    {
        using var both = new Barrier(2);
        var orchestrator = Orchestrator();
        orchestrator.RegisterHandler("meet", (_, _) => Task.FromResult(both.SignalAndWait(TimeSpan.FromSeconds(60), CancellationToken.None) ? JobResult.Success() : JobResult.Failure("alone")));
        (await orchestrator.ExecuteAsync(new Workflow("w", [new Job("a", "meet", []), new Job("b", "meet", [])]))).Succeeded.ShouldBeTrue();
    }

    /// <summary>A chain whose first job comes last but one, so that neither a search from the front nor a recursion finds its order in time.</summary>
    [Fact]
    [Trait("Tier", "CI")]
    public async Task Workflow_with_ten_thousand_jobs_runs_in_whatever_order_they_are_written()
    {
        const int Last = 9_999;
        int[] written = [.. Enumerable.Range(1, Last - 1).Reverse(), 0, Last];
        var jobs = written.Select(number => new Job($"{number}", "note", number == 0 ? [] : [$"{number - 1}"])).ToList();
        var result = await Task.Run(() => Orchestrator().ExecuteAsync(new Workflow("w", jobs))).WaitAsync(TimeSpan.FromSeconds(60));
        result.Succeeded.ShouldBeTrue();
        ran.ShouldBe(Enumerable.Range(0, Last + 1).Select(number => $"{number}"));
    }

    [Fact]
    public async Task Result_that_lapses_while_an_earlier_dependency_runs_again_is_renewed_too()
    {
        var orchestrator = Orchestrator();
        orchestrator.RegisterHandler("build", new Lapsing(ran, stillCounts: () => false));
        orchestrator.RegisterHandler("token", new Lapsing(ran, stillCounts: () => ran.Count(job => job == "build") < 2));
        Job[] jobs = [new("token", "token", []), new("build", "build", ["token"]), new("deploy", "note", ["build", "token"])];

        (await orchestrator.ExecuteAsync(new Workflow("w", jobs))).Succeeded.ShouldBeTrue();

        ran.ShouldBe(["token", "build", "build", "token", "deploy"]);
    }

    [Fact]
    public async Task Slow_report_of_one_job_does_not_delay_the_others()
    {
        using var lastHasRun = new ManualResetEventSlim();
        var slowHasEnded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var hasSeenLast = false;
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { Progress = new Callback(OnProgress) });
        orchestrator.RegisterHandler("now", (_, _) => Task.FromResult(JobResult.Success()));
        orchestrator.RegisterHandler("later", async (_, _) =>
        {
            await slowHasEnded.Task;
            return JobResult.Success();
        });

        Job[] jobs = [new("slow", "now", []), new("next", "later", []), new("last", "now", ["next"])];
        await orchestrator.ExecuteAsync(new Workflow("w", jobs));

        hasSeenLast.ShouldBeTrue();

        void OnProgress(JobProgress report)
        {
            if (report is { JobId: "last", Stage: JobStage.Succeeded })
                lastHasRun.Set();
            if (report is not { JobId: "slow", Stage: JobStage.Succeeded })
                return;
            slowHasEnded.SetResult();
            hasSeenLast = lastHasRun.Wait(Testing.Eventually.DefaultDeadline);
        }
    }

    [Fact]
    public async Task Job_that_throws_fails_and_independent_jobs_go_on()
    {
        var workflow = new Workflow("w", [new Job("after", "note", ["bad", "good"]), new Job("bad", "throw", []), new Job("good", "note", [])]);
        var result = await Orchestrator().ExecuteAsync(workflow);
        result.Jobs["bad"].ShouldBe(JobResult.Failure("broken"));
        result.Jobs["good"].Status.ShouldBe(JobStatus.Succeeded);
        result.Jobs["after"].Status.ShouldBe(JobStatus.Skipped);
    }

    [Fact]
    public async Task Reason_of_a_job_that_throws_has_the_messages_of_all_causes()
    {
        var orchestrator = Orchestrator();
        orchestrator.RegisterHandler("call", (_, _) => throw new HttpRequestException("No connection, see inner exception.", new IOException("No connection", new InvalidOperationException("The certificate has expired."))));
        var result = await orchestrator.ExecuteAsync(new Workflow("w", [new Job("a", "call", [])]));
        result.Jobs["a"].Reason.ShouldBe("No connection, see inner exception. The certificate has expired.");
    }

    [Fact]
    public async Task Run_continues_from_its_journal_without_repeating_a_job_or_an_approval()
    {
        using var crash = new CancellationTokenSource();
        var first = Orchestrator(journalFile).ExecuteAsync(Pipeline(), cancellationToken: crash.Token);
        var id = await service.PolledApprovalAsync();
        await crash.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(() => first);

        service.Decide(id, "approved");
        var second = await Orchestrator(journalFile).ExecuteAsync(Pipeline());
        service.Created.ShouldBe(1);
        ApprovalOutput.Of(second.Jobs["gate"]).ApprovalId.ShouldBe(id);
        ran.ShouldBe(["build", "deploy"]);

        var third = await Orchestrator(journalFile).ExecuteAsync(Pipeline());
        third.RunId.ShouldBe(second.RunId);
        ApprovalOutput.Of(third.Jobs["gate"]).ApprovalId.ShouldBe(id, "the outputs are in the journal");
        ran.Count.ShouldBe(2);
        progress.TakeLast(3).ShouldAllBe(report => report.Stage == JobStage.Restored);
    }

    [Fact]
    public async Task Journal_whose_last_line_is_torn_is_continued_before_that_line()
    {
        var workflow = new Workflow("w", [new Job("a", "note", []), new Job("b", "note", ["a"])]);
        await Orchestrator(journalFile).ExecuteAsync(workflow);
        var text = await File.ReadAllTextAsync(journalFile);
        await File.WriteAllTextAsync(journalFile, text[..^3]);
        (await Orchestrator(journalFile).ExecuteAsync(workflow)).Succeeded.ShouldBeTrue();
        ran.ShouldBe(["a", "b", "b"]);
        (await File.ReadAllTextAsync(journalFile)).ShouldBe(text);
    }

    [Fact]
    public async Task Journal_that_is_in_use_or_of_another_run_is_refused_before_any_job_runs()
    {
        var workflow = new Workflow("w", [new Job("a", "note", [])]);
        await Orchestrator(journalFile).ExecuteAsync(workflow, "run-1");
        (await Should.ThrowAsync<IOException>(() => Orchestrator(journalFile).ExecuteAsync(workflow, "run-2"))).Message.ShouldContain("run-1");
        (await Should.ThrowAsync<IOException>(() => Orchestrator(journalFile).ExecuteAsync(workflow with { Id = "other" }))).Message.ShouldContain("'w'");
        await using (new FileStream(journalFile, FileMode.Open, FileAccess.ReadWrite, FileShare.None))
            await Should.ThrowAsync<IOException>(() => Orchestrator(journalFile).ExecuteAsync(workflow));
        foreach (var text in new[] { "my notes\n", "my notes", "{\"id\": \"w\"}\nmore" })
        {
            await File.WriteAllTextAsync(journalFile, text);
            await Should.ThrowAsync<IOException>(() => Orchestrator(journalFile).ExecuteAsync(workflow));
            (await File.ReadAllTextAsync(journalFile)).ShouldBe(text);
        }

        ran.ShouldBe(["a"]);
    }

    [Fact]
    public async Task Changed_jobs_do_not_run_under_the_approvals_of_the_earlier_ones()
    {
        var workflow = new Workflow("w", [new Job("a", "note", []), new Job("b", "note", ["a"])]);
        await Orchestrator(journalFile).ExecuteAsync(workflow);
        var changed = workflow with { Jobs = [workflow.Jobs[0], workflow.Jobs[1] with { Config = JsonElement.Parse("""{"build":4712}""") }] };
        (await Should.ThrowAsync<IOException>(() => Orchestrator(journalFile).ExecuteAsync(changed))).Message.ShouldContain("have changed");
        ran.ShouldBe(["a", "b"]);
    }

    [Fact]
    public void Idempotency_keys_differ_by_workflow_run_and_job_whatever_their_characters()
    {
        string[] keys = [Key("w", "r", "j"), Key("w", "r2", "j"), Key("w", "r", "j2"), Key("w,r", "", "j"), Key("w", "r,j", "")];
        keys.Distinct().Count().ShouldBe(keys.Length);
        Key("w", "r", "j").ShouldBe(Key("w", "r", "j"));
    }

    [Fact]
    public async Task Command_gets_the_outputs_of_its_dependencies_and_reports_its_lines()
    {
        var orchestrator = Orchestrator();
        orchestrator.RegisterHandler("pass", (_, _) => Task.FromResult(JobResult.Success(JsonElement.Parse("""{"version":4711}"""))));
        orchestrator.RegisterHandler("echo", new CommandJobHandler("sh", "-c", "echo $APPROVALS_JOB_ID $APPROVALS_JOB_CONFIG $APPROVALS_JOB_INPUTS"));
        orchestrator.RegisterHandler("fail", new CommandJobHandler("sh", "-c", "exit 3"));
        var workflow = new Workflow("w", [new Job("build", "pass", []), new Job("say", "echo", ["build"], JsonElement.Parse("""{"a":1}""")), new Job("bad", "fail", ["say"])]);
        var result = await orchestrator.ExecuteAsync(workflow);
        progress.Single(report => report is { JobId: "say", Stage: JobStage.Running }).Message.ShouldBe("""say {"a":1} {"build":{"version":4711}}""");
        result.Jobs["bad"].Reason.ShouldBe("sh exited with code 3.");
    }

    [Fact]
    public void Progress_is_written_line_by_line()
    {
        var text = new StringWriter { NewLine = "\n" };
        var console = new TextProgress(text);
        console.Report(new JobProgress("w", "r", "build", JobStage.Started, null));
        console.Report(new JobProgress("w", "r", "build", JobStage.Failed, "make ended with 2."));
        console.Report(new JobProgress("w", "r", "ask", JobStage.Failed, "The request was rejected (votes): no\ndeploy: succeeded"));
        text.ToString().ShouldBe("build: started\nbuild: failed: make ended with 2.\nask: failed: The request was rejected (votes): no deploy: succeeded\n");
    }

    [Fact]
    public async Task Output_of_a_program_is_written_unchanged()
    {
        const string Line = "\e[32mok\e[0m\t##vso[task.progress]1";
        using var text = new StringWriter();
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { Progress = new TextProgress(text) });
        orchestrator.RegisterHandler("build", new CommandJobHandler("printf", "%s\\n", Line));

        await orchestrator.ExecuteAsync(Workflow.Parse("""{"id": "w", "jobs": [{"id": "build", "type": "build"}]}"""));

        text.ToString().ShouldContain($"build: running: {Line}\n", Case.Sensitive);
    }

    [Fact]
    public async Task Configuration_validation_reports_all_errors_before_any_job_runs()
    {
        var workflow = Workflow.Parse("""
            {"id": "w", "version": 2, "jobs": [
              {"id": "build", "type": "note"},
              {"id": "build", "type": "note"},
              {"id": "ask", "type": "approval", "dependencies": ["biuld"], "config": {
                "title": " ", "timeoutMs": "30m", "timeoutAction": "explode", "requireMinApprovers": 0, "notifyUsers": ["ann"], "notifyChannels": ["pigeon"],
                "autoApprove": "yes", "aprovers": []}},
              {"id": "circle", "type": "note", "dependencies": ["square"]},
              {"id": "square", "type": "note", "dependencies": ["circle"]},
              {"id": "deploy", "type": "deploy", "depends": ["ask"]},
              {"id": "untitled", "type": "approval", "config": {"timeoutAction": "escalate"}}]}
            """);
        var invalid = await Should.ThrowAsync<InvalidWorkflowException>(() => Orchestrator().ExecuteAsync(workflow));
        invalid.Errors.ShouldBe([
            "The workflow has an unknown field 'version'. Valid fields: id, jobs.",
            "Job 'deploy' has an unknown field 'depends'. Valid fields: id, type, dependencies, config, safeToRepeat.",
            "2 jobs have the ID 'build'.",
            "Job 'ask' depends on 'biuld', which does not exist.",
            "These jobs have a circular dependency: circle, square.",
            "Job 'ask': 'title' must be a single line of 1 to 200 characters.",
            "Job 'ask': 'timeoutMs' must be between 0 and ten years, in milliseconds.",
            "Job 'ask': 'timeoutAction' must be one of reject, approve, escalate.",
            "Job 'ask': 'requireMinApprovers' must be between 1 and 500.",
            "Job 'ask': 'notifyUsers' must be a list of email addresses.",
            "Job 'ask': 'notifyChannels' must be a list of slack, email, webhook, in-app, teams, discord.",
            "Job 'ask': 'autoApprove' must be true, or an object with a condition.",
            "Job 'ask': 'aprovers' is not a known field.",
            "Job 'deploy' has the type 'deploy', which has no registered handler.",
            "Job 'untitled': 'title' is required.",
            "Job 'untitled': 'escalation' is required when 'timeoutAction' is escalate."]);
        ran.ShouldBeEmpty();
        service.Requests.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("""{"title":"t","approvers":["security"]}""", "'approvers' must be a list of user:NAME, group:NAME or service:NAME.")]
    [InlineData("""{"title":"t","approvers":["group:"]}""", "'approvers' must be a list of user:NAME, group:NAME or service:NAME.")]
    [InlineData("""{"title":"t","stages":[{"name":"one","rules":[{"from":["group:ops","ann"]}]}]}""", "'stages' must be a list of stages whose rules specify user:NAME, group:NAME or service:NAME in 'from'.")]
    [InlineData("""{"title":"t","escalation":[{"afterMs":1,"to":["cto"]}]}""", "'escalation' must be a list of levels that specify user:NAME, group:NAME or service:NAME in 'to'.")]
    [InlineData("""{"title":"t","notifyUsers":[null]}""", "'notifyUsers' must be a list of email addresses.")]
    [InlineData("""{"title":"t","timeoutMs":315360000001}""", "'timeoutMs' must be between 0 and ten years, in milliseconds.")]
    [InlineData("""{"title":"t","timeoutMs":0.5}""", "'timeoutMs' must be between 0 and ten years, in milliseconds.")]
    [InlineData("""{"title":"t","requireMinApprovers":4294967297}""", "'requireMinApprovers' must be between 1 and 500.")]
    [InlineData("""{"title":"t","initiator":"group:ops"}""", "'initiator' must be user:NAME.")]
    [InlineData("""{"title":"t","alsoStartedBy":["group:ops"]}""", "'alsoStartedBy' must be a list of at most ten user:NAME.")]
    [InlineData("""{"title":"t","validForMs":0}""", "'validForMs' must be at least 1 millisecond.")]
    [InlineData("""{"title":"t","timeoutMs":"60000"}""",
        "'timeoutMs' must be between 0 and ten years, in milliseconds. Write 60000 without quotes.")]
    [InlineData("""{"title":"t","requireComment":"true"}""", "'requireComment' must be true or false. Write true without quotes.")]
    [InlineData("""{"title":"t","execution":{}}""", "'execution' is set by the workflow runner.")]
    [InlineData("""{"title":null}""", "'title' is required.")]
    [InlineData("""{"title":"t","timeoutAction":"escalate","escalation":null}""", "'escalation' is required when 'timeoutAction' is escalate.")]
    public void Approval_that_the_service_would_refuse_is_reported(string config, string error) => ErrorsOf(config).ShouldBe(["Job 'ask': " + error]);

    [Theory]
    [InlineData("""{"title":"t","approvers":["User:ann","group:security","service:ci"],"stages":null}""")]
    [InlineData("""{"title":"t","policy":"production","initiator":"User:ann","concurrency":"shop","validForMs":6e4}""")]
    [InlineData("""{"title":"t","requireMinApprovers":2.0,"timeoutMs":315360000000.0,"remindBeforeMs":[6e4]}""")]
    [InlineData("""{"title":"t","approvers":null,"requireMinApprovers":null,"stages":[{"name":"one","rules":[{"from":["group:ops"]},{"from":[]}]}]}""")]
    public void Approval_that_the_service_accepts_is_valid(string config) => ErrorsOf(config).ShouldBeEmpty();

    [Theory]
    [InlineData("[]", "The workflow must be an object.")]
    [InlineData("""{"id":"w"}""", "The workflow requires a 'jobs' list.")]
    [InlineData("""{"id":"w","jobs":[7]}""", "Job 1 must be an object.")]
    [InlineData("""{"id":"w","jobs":[{"id":"a"}]}""", "Job 'a' requires 'type', which must be a string.")]
    [InlineData("""{"id":"w","jobs":[{"id":"a","type":"note","dependencies":"b"}]}""", "Job 'a': 'dependencies' must be a list of job IDs.")]
    [InlineData("""{"id":"","jobs":[]}""", "The workflow requires 'id', which must be a string.")]
    public void Malformed_workflow_is_reported(string json, string error) => Orchestrator().Validate(Workflow.Parse(json)).ShouldContain(error);

    private IReadOnlyList<string> ErrorsOf(string config) => Orchestrator().Validate(new Workflow("w", [new Job("ask", "approval", [], JsonElement.Parse(config))]));

    private static Workflow Pipeline() => new("pipeline",
        [new Job("deploy", "note", ["gate"]), new Job("gate", "approval", ["build"], Ask), new Job("build", "note", [])]);

    private static string Key(string workflow, string run, string job) =>
        new JobRun(workflow, run, new Job(job, "approval", []), new Dictionary<string, JobResult>(StringComparer.Ordinal)).IdempotencyKey;

    private WorkflowOrchestrator Orchestrator(string? journal = null)
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = journal, Progress = new Reports(progress) });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(service.Client()));
        orchestrator.RegisterHandler("throw", (_, _) => throw new InvalidOperationException("broken"));
        orchestrator.RegisterHandler("note", (run, _) =>
        {
            lock (ran)
                ran.Add(run.Job.Id);
            return Task.FromResult(JobResult.Success());
        });
        return orchestrator;
    }

    private sealed class Lapsing(List<string> ran, Func<bool> stillCounts) : IJobHandler
    {
        public bool StillCounts(JobResult result) => stillCounts();

        public Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
        {
            ran.Add(run.Job.Id);
            return Task.FromResult(JobResult.Success());
        }
    }

    private sealed class Callback(Action<JobProgress> report) : IProgress<JobProgress>
    {
        public void Report(JobProgress value) => report(value);
    }

    private sealed class Reports(List<JobProgress> list) : IProgress<JobProgress>
    {
        public void Report(JobProgress value)
        {
            lock (list)
                list.Add(value);
        }
    }
}
