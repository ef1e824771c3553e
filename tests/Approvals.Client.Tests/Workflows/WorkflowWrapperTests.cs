using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Workflows;

/// <summary>A handler that wraps <see cref="ApprovalJobHandler"/>, for example to log, loses no protection.</summary>
[Collection(WithService.Name)]
public sealed class WorkflowWrapperTests(ServiceProcess service) : IDisposable
{
    private readonly TrainingRun run = new(service) { Wrapper = result => result };

    public void Dispose() => run.Dispose();

    [Fact]
    public async Task Approvers_see_the_commands_and_the_result()
    {
        var approval = await run.Ci.GetAsync((await run.FailAsync()).Id);

        approval.Description!.ShouldContain("ship.sh");
        approval.Execution!.Commands.ShouldHaveSingleItem().JobId.ShouldBe("ship");
        approval.Result!.Outcome.ShouldBe(ResultOutcome.Failed);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Revocation_stops_the_next_job_and_a_resumed_run(bool keepsOutput)
    {
        run.Wrapper = result => keepsOutput ? result : new JobResult(result.Status);
        var running = run.RunAsync();
        var id = (await run.PendingAsync()).Id;
        run.Stage = () => run.Ann.RevokeAsync(id, "Wrong model.");
        await run.ApproveAsync();

        (await running).Jobs["gate"].ErrorCode.ShouldBe(ErrorCodes.Revoked);
        (await run.RunAsync()).Jobs["gate"].ErrorCode.ShouldBe(ErrorCodes.Revoked);
        run.Started.ShouldBe(["train", "stage"]);
    }

    [Fact]
    public async Task Resumed_run_does_not_repeat_what_the_wrapper_does_after_the_approval()
    {
        var actions = 0;
        run.Wrapper = result =>
        {
            actions++;
            return result;
        };
        await run.FailAsync();

        (await run.RunAsync()).Succeeded.ShouldBeTrue();
        actions.ShouldBe(1);
    }

    [Fact]
    public async Task Interrupted_command_asks_again()
    {
        await run.InterruptAsync();
        (await run.LeavePendingAsync()).Execution!.InterruptedJobs.ShouldBe(["ship"]);
    }
}
