using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Workflows;

/// <summary>When a run asks again, and what it tells the approvers.</summary>
[Collection(WithService.Name)]
public sealed class WorkflowResumeTests(ServiceProcess service) : IDisposable
{
    private readonly TrainingRun run = new(service);

    public void Dispose() => run.Dispose();

    [Fact]
    public async Task Resumed_run_asks_again_after_a_timeout_even_if_the_timeout_was_edited()
    {
        run.Terms = ""","timeoutMs":200""";
        var first = ApprovalOutput.Of((await run.RunAsync()).Jobs["gate"]);
        var second = ApprovalOutput.Of((await run.RunAsync()).Jobs["gate"]);
        (second.Cause, second.ApprovalId == first.ApprovalId).ShouldBe((DecisionCauses.Timeout, false));

        run.Terms = ""","timeoutMs":3600000""";
        await CompleteAsync();

        run.Started.ShouldBe(["train", "stage", "ship"]);
    }

    [Theory]
    [InlineData("rejected")]
    [InlineData("cancelled")]
    [InlineData("revoked before its use")]
    [InlineData("revoked after its use")]
    public async Task Refusal_of_a_person_applies_until_the_option_asks_again(string refusal)
    {
        var id = (await (refusal == "revoked after its use" ? run.FailAsync() : run.LeavePendingAsync())).Id;
        if (refusal == "revoked before its use")
            await run.Ann.ApproveAsync(id);
        await (refusal switch
        {
            "rejected" => run.Ann.RejectAsync(id, new("No.")),
            "cancelled" => run.Ci.CancelAsync(id, "No."),
            _ => run.Ann.RevokeAsync(id, "No."),
        });

        foreach (var terms in (string[])["", "", ""","timeoutMs":3600000"""])
        {
            run.Terms = terms;
            (await run.RunAsync()).Jobs["ship"].Status.ShouldBe(JobStatus.Skipped);
        }

        run.Lines.Count(line => line.EndsWith("resume the run with WorkflowOptions.AskAgain.", StringComparison.Ordinal)).ShouldBe(3);
        run.Terms = "";
        await CompleteAsync(askAgain: true);
        run.Started.Where(job => job != "ship").ShouldBe(["train", "stage"]);
    }

    [Fact]
    public async Task Option_does_not_ask_again_after_a_new_rejection()
    {
        var running = run.RunAsync(askAgain: true);
        await Testing.Eventually.Async(() => run.Lines.Any(line => line.Contains("/approvals/", StringComparison.Ordinal)));
        await run.Ann.RejectAsync((await run.PendingAsync()).Id, new("No."));
        (await running).Jobs["gate"].Status.ShouldBe(JobStatus.Failed);
    }

    [Fact]
    public async Task Gate_with_other_approvers_does_not_resume()
    {
        await run.FailAsync();
        run.Terms = ""","approvers":["user:bob"]""";
        await Should.ThrowAsync<IOException>(() => run.RunAsync());
    }

    [Fact]
    public async Task Interrupted_command_asks_again_once()
    {
        var first = await run.InterruptAsync();
        var second = await run.LeavePendingAsync();

        (await CompleteAsync()).Id.ShouldBe(second.Id);

        second.Execution!.InterruptedJobs.ShouldBe(["ship"]);
        run.Started.ShouldBe(["train", "stage", "ship", "ship"]);
        first = await run.Ci.GetAsync(first.Id);
        (first.Result!.Outcome, first.Comments.Count).ShouldBe((ResultOutcome.Failed, 0));
        (await run.Ci.GetAsync(second.Id)).Result!.Outcome.ShouldBe(ResultOutcome.Succeeded);
    }

    [Fact]
    public async Task Command_that_is_safe_to_repeat_keeps_its_approval()
    {
        run.SafeToRepeat = true;
        (await run.InterruptAsync()).Description!.ShouldContain("it runs again under the same approval");
        (await run.RunAsync()).Succeeded.ShouldBeTrue();
    }

    [Fact]
    public async Task Declaration_after_the_interruption_needs_an_approval()
    {
        var first = await run.InterruptAsync();
        run.SafeToRepeat = true;
        (await CompleteAsync()).Id.ShouldNotBe(first.Id);
    }

    [Fact]
    public async Task Command_that_a_signal_has_killed_was_interrupted()
    {
        run.Write("ship.sh", "kill -KILL $$");
        var running = run.RunAsync();
        await run.ApproveAsync();
        await running;
        (await run.LeavePendingAsync()).Execution!.InterruptedJobs.ShouldBe(["ship"]);
    }

    [Fact]
    public async Task Interrupted_run_does_not_ask_again_after_a_newer_run_has_started()
    {
        run.Terms = ",\"concurrency\":\"production\"";
        await run.InterruptAsync();
        var newer = await run.Ci.CreateAsync(new() { Title = "Hotfix", WorkflowId = run.Name, Concurrency = "production" });
        await run.Ci.StartAsync((await run.Ann.ApproveAsync(newer.Id)).Id);

        (await run.RunAsync(askAgain: true)).Jobs["gate"].ErrorCode.ShouldBe(ErrorCodes.Superseded);
    }

    [Fact]
    public async Task Model_that_changes_while_the_worker_is_down_is_named_in_every_later_request()
    {
        var first = await run.LeavePendingAsync();
        run.Write("model.pt", "another run's");
        await run.Ann.RejectAsync((await run.LeavePendingAsync()).Id, new("Which model is this?"));

        var third = await CompleteAsync(askAgain: true);

        third.Execution!.ChangedFiles.ShouldHaveSingleItem().ShouldEndWith("model.pt");
        third.ContextHash.ShouldBe(first.ContextHash);
        (await run.Ci.GetAsync(first.Id)).Status.ShouldBe(ApprovalStatus.Cancelled);
    }

    [Fact]
    public async Task Metric_of_the_earlier_model_does_not_approve_another_automatically()
    {
        run.Terms = ""","autoApprove":{"path":"/auc","op":"gt","value":0.9}""";
        run.Write("fail");
        ApprovalOutput.Of((await run.RunAsync()).Jobs["gate"]).Cause.ShouldBe(DecisionCauses.Auto);
        run.Write("model.pt", "another run's");

        (await run.LeavePendingAsync()).Status.ShouldBe(ApprovalStatus.Pending);
    }

    [Fact]
    public async Task Script_that_changes_during_an_earlier_job_needs_a_new_approval()
    {
        run.Stage = () => File.WriteAllTextAsync(run.PathOf("ship.sh"), "echo other");
        var running = run.RunAsync();
        await run.ApproveAsync();

        var second = await run.Ann.RejectAsync((await run.PendingAsync()).Id, new("No."));

        second.Execution!.ChangedFiles.ShouldHaveSingleItem().ShouldEndWith("ship.sh");
        (await running).Jobs["ship"].Status.ShouldBe(JobStatus.Skipped);
    }

    private async Task<Approval> CompleteAsync(bool askAgain = false)
    {
        var running = run.RunAsync(askAgain);
        var approval = await run.ApproveAsync();
        (await running).Succeeded.ShouldBeTrue(string.Join('\n', run.Lines));
        return approval;
    }
}
