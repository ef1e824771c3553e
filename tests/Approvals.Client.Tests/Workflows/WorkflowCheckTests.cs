using System.Collections.Concurrent;
using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;
using Approvals.Testing;

namespace Approvals.Client.Tests.Workflows;

/// <summary>Revocations and unneeded requests in a workflow, against the real server.</summary>
[Collection(WithService.Name)]
public sealed class WorkflowCheckTests(ServiceProcess service) : IDisposable
{
    private readonly ApprovalsClient client = service.ClientOf("ci", "requester");
    private readonly ApprovalsClient ann = service.ClientOf("ann", "approver");
    private readonly string workflowId = Guid.NewGuid().ToString();
    private readonly string journalFile = Path.Combine(Path.GetTempPath(), Guid.NewGuid() + ".journal");
    private readonly ConcurrentQueue<string> ran = new();
    private TaskCompletionSource<JobResult> build = new();

    public void Dispose() => File.Delete(journalFile);

    [Fact]
    public async Task Revoked_indirect_approval_stops_the_job_and_also_the_resumed_run()
    {
        Job[] jobs = [Ask("dba"), Ask("cto", "dba"), Note("deploy", "cto")];
        var running = RunAsync(jobs);
        var dba = await ann.ApproveAsync(await PendingAsync("dba"));
        var cto = await PendingAsync("cto");
        await ann.RevokeAsync(dba.Id, "Wrong schema.");
        await ann.ApproveAsync(cto);
        foreach (var result in new[] { await running, await RunAsync(jobs) })
        {
            result.Jobs["dba"].Reason.ShouldBe("The approval was revoked by user:ann: Wrong schema.");
            result.Jobs["deploy"].Status.ShouldBe(JobStatus.Skipped);
        }

        ran.ShouldBeEmpty();
    }

    [Fact]
    public async Task Rejection_cancels_the_other_request_before_a_join_and_asks_for_no_later_one()
    {
        var running = RunAsync(Ask("dba"), Ask("security"), Ask("cto", "security"), Note("deploy", "dba", "cto"));
        var security = await PendingAsync("security");
        await ann.RejectAsync(await PendingAsync("dba"), new RejectBody("No."));
        var result = await running.WaitAsync(Eventually.DefaultDeadline);
        (await client.GetAsync(security)).Status.ShouldBe(ApprovalStatus.Cancelled);
        result.Jobs.Where(job => job.Value.Status != JobStatus.Skipped).Select(job => job.Key).ShouldBe(["dba"]);
        (await client.HistoryAsync(new HistoryQuery(WorkflowId: workflowId)).CountAsync()).ShouldBe(2);
    }

    [Fact]
    public async Task Rejection_keeps_requests_that_another_job_needs()
    {
        var running = RunAsync(Ask("dba"), Ask("cto"), Ask("legal"), Note("deploy", "dba", "cto", "legal"), Note("docs", "cto"));
        var legal = await PendingAsync("legal");
        await ann.RejectAsync(await PendingAsync("dba"), new RejectBody("No."));
        (await client.WaitForDecisionAsync(legal).WaitAsync(Eventually.DefaultDeadline)).Status.ShouldBe(ApprovalStatus.Cancelled);
        await ann.ApproveAsync(await PendingAsync("cto"));
        (await running).Jobs["cto"].Status.ShouldBe(JobStatus.Succeeded);
        ran.ShouldBe(["docs"]);
    }

    [Fact]
    public async Task Request_that_was_cancelled_after_a_failed_job_is_made_again_when_the_run_resumes()
    {
        Job[] jobs = [new Job("build", "build", []), Ask("cto"), Note("deploy", "build", "cto")];
        var running = RunAsync(jobs);
        var first = await PendingAsync("cto");
        build.SetResult(JobResult.Failure("Out of disk space."));
        await running.WaitAsync(Eventually.DefaultDeadline);
        (await client.GetAsync(first)).Status.ShouldBe(ApprovalStatus.Cancelled);

        build = new TaskCompletionSource<JobResult>();
        build.SetResult(JobResult.Success());
        var resumed = RunAsync(jobs);
        await ann.ApproveAsync(await PendingAsync("cto"));
        (await resumed).Succeeded.ShouldBeTrue();
        ran.ShouldBe(["deploy"]);
    }

    [Theory]
    [InlineData("Approval")]
    [InlineData("aproval")]
    public async Task Misspelled_approval_type_is_refused_before_anything_starts(string type)
    {
        await Should.ThrowAsync<InvalidWorkflowException>(() => RunAsync(Note("first"), new Job("gate", type, []), Note("deploy", "gate")));
        ran.ShouldBeEmpty();
    }

    private static Job Ask(string id, params string[] dependencies) =>
        new(id, "approval", dependencies, JsonElement.Parse("""{"title":"Deploy?","approvers":["user:ann"]}"""));

    private static Job Note(string id, params string[] dependencies) => new(id, "note", dependencies);

    private Task<WorkflowResult> RunAsync(params Job[] jobs)
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = journalFile, Progress = null });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(client));
        orchestrator.RegisterHandler("build", (_, _) => build.Task);
        orchestrator.RegisterHandler("note", (run, _) =>
        {
            ran.Enqueue(run.Job.Id);
            return Task.FromResult(JobResult.Success());
        });
        return orchestrator.ExecuteAsync(new Workflow(workflowId, jobs));
    }

    private async Task<Guid> PendingAsync(string jobId)
    {
        Approval? found = null;
        await Eventually.Async(
            async () =>
            {
                var pending = client.PendingAsync(new PendingQuery(WorkflowId: workflowId));
                found = await pending.FirstOrDefaultAsync(item => item.JobId == jobId);
                return found is not null;
            },
            because: $"{jobId} did not ask");
        return found!.Id;
    }
}
