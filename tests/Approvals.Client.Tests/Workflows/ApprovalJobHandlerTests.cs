using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Workflows;

/// <summary>Approval jobs against the real service, because it decides what an automatic approval and a timeout do.</summary>
[Collection(WithService.Name)]
public sealed class ApprovalJobHandlerTests(ServiceProcess service)
{
    /// <summary>The workflow that the service's users bring along. It must run as it is.</summary>
    private const string ProductionDeployment = """
        {"id":"production-deployment","jobs":[
          {"id":"build","type":"build","config":{}},
          {"id":"approval","type":"approval","dependencies":["build"],"config":{"title":"Approve Production Deployment","description":"Review build artifacts","notifyUsers":["tech-lead@company.com"],"notifyChannels":["slack","email","in-app"],"timeoutMs":1800000,"timeoutAction":"reject","requireMinApprovers":2}},
          {"id":"deploy","type":"deploy","dependencies":["approval"],"config":{}}]}
        """;

    private readonly ApprovalsClient client = service.ClientOf("ci", "requester");
    private readonly List<JobRun> ran = [];

    [Fact]
    public async Task Execute_with_manual_approval()
    {
        var runId = Guid.NewGuid().ToString();
        var running = Orchestrator().ExecuteAsync(Workflow.Parse(ProductionDeployment), runId);
        var asked = await PendingAsync("production-deployment");
        asked.Title.ShouldBe("Approve Production Deployment");
        await service.ClientOf("ann", "approver").ApproveAsync(asked.Id, new ApproveBody("Fine."));
        running.IsCompleted.ShouldBeFalse();
        await service.ClientOf("bob", "approver").ApproveAsync(asked.Id);

        var result = await running;
        result.Succeeded.ShouldBeTrue();
        result.RunId.ShouldBe(runId);
        ran.Select(run => run.Job.Id).ShouldBe(["build", "deploy"]);
        var approval = ApprovalOutput.Of(ran[1].Dependencies["approval"]);
        approval.ApprovalId.ShouldBe(asked.Id);
        approval.Voters.ShouldBe(["user:ann", "user:bob"], ignoreOrder: true);
        approval.Cause.ShouldBe(DecisionCauses.Votes);
    }

    [Fact]
    public async Task Execute_with_auto_approval()
    {
        var result = await ExecuteAsync("""
            {"title":"Deploy to staging","context":{"environment":"staging"},"autoApprove":{"path":"/environment","op":"eq","value":"staging"}}
            """);
        result.Succeeded.ShouldBeTrue();
        var approval = ApprovalOutput.Of(result.Jobs["approval"]);
        (approval.Outcome, approval.Cause).ShouldBe((ApprovalStatus.Approved, DecisionCauses.Auto));
        approval.Voters.ShouldBeEmpty();
    }

    [Fact]
    public async Task Wait_for_approved_passes_on_the_inputs_and_the_voter()
    {
        var (running, asked) = await AskAsync("""{"title":"Deploy?","approvers":["user:ann"],"inputs":[{"name":"ticket","required":true}]}""");
        await service.ClientOf("ann", "approver").ApproveAsync(asked.Id, new ApproveBody(Inputs: JsonElement.Parse("""{"ticket":"CHG-1"}""")));
        await running;
        var approval = ApprovalOutput.Of(ran.ShouldHaveSingleItem().Dependencies["approval"]);
        approval.Voters.ShouldBe(["user:ann"]);
        approval.Inputs!.Value.GetProperty("ticket").GetString().ShouldBe("CHG-1");
    }

    [Fact]
    public async Task Wait_for_rejected_skips_the_jobs_that_depend_on_it()
    {
        var (running, asked) = await AskAsync("""{"title":"Deploy?","approvers":["user:ann"]}""");
        await service.ClientOf("ann", "approver").RejectAsync(asked.Id, new RejectBody("Not on a Friday."));
        var result = await running;
        result.Jobs["approval"].Reason!.ShouldContain("Not on a Friday.");
        result.Jobs["after"].Status.ShouldBe(JobStatus.Skipped);
        ran.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("reject", JobStatus.Failed)]
    [InlineData("approve", JobStatus.Succeeded)]
    public async Task Timeout_takes_the_timeout_action(string action, JobStatus expected)
    {
        var result = await ExecuteAsync($$"""{"title":"Deploy?","approvers":["user:ann"],"timeoutMs":1,"timeoutAction":"{{action}}"}""");
        result.Jobs["approval"].Status.ShouldBe(expected);
        ApprovalOutput.Of(result.Jobs["approval"]).Cause.ShouldBe(DecisionCauses.Timeout);
    }

    private WorkflowOrchestrator Orchestrator()
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { Progress = null });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(client));
        foreach (var type in new[] { "build", "deploy" })
        {
            orchestrator.RegisterHandler(type, (run, _) =>
            {
                ran.Add(run);
                return Task.FromResult(JobResult.Success());
            });
        }

        return orchestrator;
    }

    private Task<WorkflowResult> ExecuteAsync(string config, string? id = null) => Orchestrator().ExecuteAsync(new Workflow(
        id ?? Guid.NewGuid().ToString(), [new Job("approval", "approval", [], JsonElement.Parse(config)), new Job("after", "deploy", ["approval"])]));

    private async Task<(Task<WorkflowResult> Running, Approval Asked)> AskAsync(string config)
    {
        var id = Guid.NewGuid().ToString();
        var running = ExecuteAsync(config, id);
        return (running, await PendingAsync(id));
    }

    private async Task<Approval> PendingAsync(string workflowId)
    {
        Approval? found = null;
        await Testing.Eventually.Async(
            async () =>
            {
                await foreach (var approval in client.PendingAsync(new PendingQuery(WorkflowId: workflowId)))
                    found = approval;
                return found is not null;
            },
            because: "the workflow did not ask");
        return found!;
    }
}
