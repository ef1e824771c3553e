using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;
using Approvals.Testing;

namespace Approvals.Client.Tests.Workflows;

/// <summary>A workflow's approval covers the commands that it showed, for one run.</summary>
[Collection(WithService.Name)]
public sealed class WorkflowUseTests(ServiceProcess service) : IDisposable
{
    private readonly string name = Guid.NewGuid().ToString("N");
    private readonly string journal = Path.GetTempFileName();
    private readonly ConcurrentQueue<string> lines = new();
    private readonly ApprovalsClient ci = service.ClientOf("ci", "requester");
    private readonly ApprovalsClient ann = service.ClientOf("ann", "approver");

    private static Job Gate =>
        new("gate", "approval", [], JsonElement.Parse("""{"title":"Deploy","description":"Why","context":{"build":7}}"""));

    private Workflow Deployment => new(name, [Gate, new Job("deploy", "deploy", ["gate"], JsonElement.Parse("""{"to":"eu"}"""))]);

    public void Dispose() => File.Delete(journal);

    [Fact]
    public async Task Approvers_see_the_commands_and_the_context_keeps_its_hash()
    {
        var running = RunAsync("echo '```' \u001b");
        var approval = await ApproveAsync();
        (await running).Succeeded.ShouldBeTrue();
        const string Command = """sh -c 'echo '\''```'\'' <U+001B>'""";
        approval.Description.ShouldBe($"This approval runs:\n\n``````\n# deploy\n# config.to: \"eu\"\n{Command}\n``````\n\nWhy");
        var receipt = Receipt.Verify(await ci.ReceiptAsync(approval.Id), await ci.KeySetAsync());
        receipt.Approves(approval.Id, JsonElement.Parse("""{"build":7}""")).ShouldBeTrue();
    }

    [Theory]
    [InlineData("echo first")]
    [InlineData("echo second")]
    public async Task Finished_run_asks_again(string command)
    {
        var first = RunAsync("echo first");
        var used = await ApproveAsync();
        await first;
        (await ci.GetAsync(used.Id)).CollectedAt.ShouldNotBeNull();

        var second = RunAsync(command);
        await ann.RejectAsync((await PendingAsync()).Id, new RejectBody("Once is enough."));

        (await second).Jobs["deploy"].Status.ShouldBe(JobStatus.Skipped);
    }

    [Fact]
    public async Task Journal_resumes_under_its_approval_only_with_the_same_command()
    {
        var failing = RunAsync("exit 1", journal);
        await ApproveAsync();
        await failing;
        (await RunAsync("exit 1", journal)).Jobs["deploy"].Status.ShouldBe(JobStatus.Failed);

        var changed = RunAsync("echo other", journal);

        (await ApproveAsync()).Description!.ShouldContain("echo other");
        (await changed).Succeeded.ShouldBeTrue();
        lines.ShouldContain("the approval is for other commands or files; requesting it again");
    }

    [Fact]
    public async Task New_request_of_a_resumed_run_shows_each_job_that_can_run_again()
    {
        Job[] first = [new("backup", "backup", ["gate"]), new("lease", "lease", ["gate"])];
        var workflow = new Workflow(name, [Gate, .. first, new Job("deploy", "deploy", ["backup", "lease"])]);
        var failing = RunAsync("exit 1", journal, workflow);
        await ApproveAsync();
        await failing;

        var resumed = RunAsync("echo other", journal, workflow);
        var parts = (await ApproveAsync()).Description!.Split("They do not run again");

        (await resumed).Succeeded.ShouldBeTrue();
        parts[0].ShouldContain("echo other");
        parts[0].ShouldContain(Lease.Command, customMessage: "the result of a custom handler can lapse during the wait");
        parts[0].ShouldNotContain("backup");
        parts[1].ShouldContain("```\nbackup\n```");
    }

    [Fact]
    public async Task Pending_request_for_another_command_is_replaced()
    {
        var outdated = await InterruptAsync("echo first");
        var running = RunAsync("echo second");
        await Eventually.Async(async () => (await ci.GetAsync(outdated.Id)).Status == ApprovalStatus.Cancelled);
        (await ApproveAsync()).Description!.ShouldContain("echo second");
        (await running).Succeeded.ShouldBeTrue();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Journal_of_version_0_3_resumes_its_request(bool isRecorded)
    {
        var key = new JobRun(name, "7", Gate, new Dictionary<string, JobResult>(StringComparer.Ordinal)).IdempotencyKey;
        var request = Gate.Config.Deserialize(ClientJson.Default.CreateApproval)! with { WorkflowId = name, JobId = "gate" };
        var approved = await ann.ApproveAsync((await ci.CreateAsync(request, key)).Id);
        var header = new JsonObject { ["workflow"] = name, ["run"] = "7", ["jobs"] = WorkflowHash.OfText(Deployment) };
        var output = JsonSerializer.SerializeToNode(ApprovalOutput.From(approved), WorkflowJson.Default.ApprovalOutput);
        JsonObject[] records = isRecorded ? [header, new JsonObject { ["job"] = "gate", ["output"] = output }] : [header];
        await File.WriteAllLinesAsync(journal, records.Select(record => record.ToJsonString()));

        (await RunAsync("exit 1", journal)).Jobs["deploy"].Status.ShouldBe(JobStatus.Failed);
        (await RunAsync("exit 1", journal)).Jobs["deploy"].Status.ShouldBe(JobStatus.Failed);

        (await ci.HistoryAsync(new HistoryQuery { WorkflowId = name }).SingleAsync()).CollectedAt.ShouldNotBeNull();
    }

    [Fact]
    public async Task Approval_after_all_other_jobs_causes_a_warning_and_is_used_once()
    {
        var workflow = new Workflow(name, [Gate with { Dependencies = ["deploy"] }, new Job("deploy", "deploy", [])]);
        var running = RunAsync("true", workflow: workflow);
        var approval = await ApproveAsync();
        await running;
        lines.First().ShouldStartWith("warning: this approval gates no job.");
        (await ci.GetAsync(approval.Id)).CollectedAt.ShouldNotBeNull();
    }

    [Fact]
    public async Task Approval_that_gates_no_job_beside_a_deployment_is_invalid()
    {
        var workflow = new Workflow(name, [Gate, new Job("deploy", "deploy", [])]);

        await Should.ThrowAsync<InvalidWorkflowException>(() => RunAsync("echo deployed", workflow: workflow));

        lines.ShouldBeEmpty();
    }

    [Fact]
    public async Task Cancelled_job_gets_a_signal_and_time_to_exit_and_its_failure_is_reported()
    {
        using var stop = new CancellationTokenSource();
        var running = RunAsync("trap 'echo cleaned up; exit 1' TERM; sh -c 'echo ready; exec tail -f /dev/null'", stop: stop.Token);
        var approval = await ApproveAsync();
        await Eventually.Async(() => lines.Contains("ready", StringComparer.Ordinal));

        await stop.CancelAsync();

        await Should.ThrowAsync<OperationCanceledException>(running);
        lines.ShouldContain("cleaned up");
        (await ci.GetAsync(approval.Id)).Result!.Message.ShouldBe("Jobs that failed: deploy.");
    }

    private async Task<Approval> InterruptAsync(string command)
    {
        using var stop = new CancellationTokenSource();
        var running = RunAsync(command, stop: stop.Token);
        var pending = await PendingAsync();
        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(running);
        return pending;
    }

    private Task<WorkflowResult> RunAsync(string command, string? file = null, Workflow? workflow = null, CancellationToken stop = default)
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = file, Progress = new Recorder(lines) });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(ci));
        orchestrator.RegisterHandler("deploy", new CommandJobHandler("sh", "-c", command));
        orchestrator.RegisterHandler("backup", new CommandJobHandler("true"));
        orchestrator.RegisterHandler("lease", new Lease());
        return orchestrator.ExecuteAsync(workflow ?? Deployment, "7", stop).WaitAsync(Eventually.DefaultDeadline, CancellationToken.None);
    }

    private async Task<Approval> PendingAsync()
    {
        Approval? pending = null;
        var query = new PendingQuery { WorkflowId = name };
        await Eventually.Async(async () => (pending = await ci.PendingAsync(query).FirstOrDefaultAsync()) is not null);
        return pending!;
    }

    private async Task<Approval> ApproveAsync() => await ann.ApproveAsync((await PendingAsync()).Id);

    private sealed class Lease : IJobHandler
    {
        public const string Command = "acquire the lock";

        public string Describe(Job job) => Command;

        public Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken) => Task.FromResult(JobResult.Success());
    }

    private sealed class Recorder(ConcurrentQueue<string> lines) : IProgress<JobProgress>
    {
        public void Report(JobProgress value) => lines.Enqueue(value.Message ?? "");
    }
}
