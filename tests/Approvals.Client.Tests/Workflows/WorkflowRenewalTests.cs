using System.Text.Json;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;
using Approvals.Testing;

namespace Approvals.Client.Tests.Workflows;

/// <summary>Approvals that expire during a workflow. The server is a fake, so that each expires at an exact step.</summary>
public sealed class WorkflowRenewalTests : IAsyncLifetime
{
    private static readonly JsonElement Ask = JsonElement.Parse("""{"title":"Deploy?","validForMs":2000}""");

    private static readonly Workflow Chain =
        new("w", [new Job("dba", "approval", [], Ask), new Job("cto", "approval", ["dba"], Ask), new Job("deploy", "deploy", ["cto"])]);

    private readonly List<Guid> asked = [];
    private FakeService service = null!;
    private JobRun? deployed;

    public async Task InitializeAsync() => service = await FakeService.StartAsync();

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public async Task Expired_indirect_approval_is_requested_again_before_the_job()
    {
        var running = RunAsync(Chain);
        var dba = await ApproveAsync("dba");
        await ApproveAsync("cto", expiring: dba);
        await ApproveAsync("dba");
        (await running).Succeeded.ShouldBeTrue();
        service.Created.ShouldBe(3);
    }

    [Fact]
    public async Task Approval_that_expires_while_another_is_requested_again_is_requested_again_too()
    {
        var running = RunAsync(Chain);
        var dba = await ApproveAsync("dba");
        var cto = await ApproveAsync("cto", expiring: dba);
        await ApproveAsync("dba", expiring: cto);
        var renewed = await ApproveAsync("cto");
        (await running).Succeeded.ShouldBeTrue();
        ApprovalOutput.Of(deployed!.Dependencies["cto"]).ApprovalId.ShouldBe(renewed);
    }

    [Fact]
    public async Task Approvals_that_outlast_each_other_fail_the_run_after_three_renewals()
    {
        var running = RunAsync(Chain);
        Guid? previous = null;
        foreach (var job in new[] { "dba", "cto", "dba", "cto", "dba" })
            previous = await ApproveAsync(job, expiring: previous);
        var result = await running.WaitAsync(Eventually.DefaultDeadline);
        result.Jobs["cto"].Reason.ShouldNotBeNull().ShouldEndWith("were never all valid at the same time. Increase validForMs.");
        deployed.ShouldBeNull();
        service.Created.ShouldBe(5);
    }

    [Fact]
    public async Task Approval_that_always_expires_immediately_is_requested_four_times()
    {
        var running = RunAsync(Chain);
        for (var i = 0; i < 4; i++)
            service.ApproveUntil(await NextAsync("dba"), DateTimeOffset.UnixEpoch);
        (await running.WaitAsync(Eventually.DefaultDeadline)).Jobs["dba"].Reason.ShouldNotBeNull().ShouldEndWith("Increase validForMs.");
        service.Created.ShouldBe(4);
    }

    [Fact]
    public async Task Job_waits_for_a_server_that_is_down_after_the_previous_job()
    {
        Job[] jobs = [Chain.Jobs[0], new("build", "outage", ["dba"]), new("deploy", "deploy", ["build"])];
        var running = RunAsync(new Workflow("w", jobs));
        await ApproveAsync("dba");

        (await running.WaitAsync(Eventually.DefaultDeadline)).Succeeded.ShouldBeTrue();

        service.PlannedMisbehaviours.ShouldBeEmpty();
        var starts = service.Requests.Where(request => request.Path.EndsWith("/start", StringComparison.Ordinal)).ToList();
        starts.Count.ShouldBe(3, "one for each job, and one that met the outage");
        starts.DistinctBy(request => request.Key).ShouldHaveSingleItem();
    }

    private Task<WorkflowResult> RunAsync(Workflow workflow)
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { Progress = null });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(service.Client()));
        orchestrator.RegisterHandler("deploy", (run, _) =>
        {
            deployed = run;
            return Task.FromResult(JobResult.Success());
        });
        orchestrator.RegisterHandler("outage", (_, _) =>
        {
            for (var i = 0; i < new ApprovalsClientOptions().MaxAttempts + 2; i++)
                service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503, before: true));
            return Task.FromResult(JobResult.Success());
        });
        return orchestrator.ExecuteAsync(workflow);
    }

    /// <param name="expiring">An approval that expires while this request is pending.</param>
    private async Task<Guid> ApproveAsync(string jobId, Guid? expiring = null)
    {
        var id = await NextAsync(jobId);
        if (expiring is { } earlier)
            service.ApproveUntil(earlier, DateTimeOffset.UnixEpoch);
        service.Decide(id, "approved");
        return id;
    }

    private async Task<Guid> NextAsync(string jobId)
    {
        var id = await service.PolledApprovalAsync([.. asked]);
        asked.Add(id);
        (await service.Client().GetAsync(id)).JobId.ShouldBe(jobId);
        deployed.ShouldBeNull();
        return id;
    }
}
