using Approvals.Domain.Allowances;
using Approvals.Domain.Holds;
using Approvals.Domain.Inbox;
using Approvals.Domain.Receipts;
using Approvals.Domain.Requests;
using Approvals.Domain.Restoring;
using Approvals.Domain.Stages;
using Approvals.Domain.Timers;
using static Approvals.Domain.Tests.Holds.HoldSteps;

namespace Approvals.Domain.Tests.Holds;

public sealed class ReadyRequestTests
{
    public static TheoryData<Cause> Causes => [Cause.Votes, Cause.Auto, Cause.Allowance, Cause.Timeout];

    [Theory]
    [MemberData(nameof(Causes))]
    public void Request_waits_and_is_released_once_with_its_original_cause(Cause cause)
    {
        var held = ReadyBy(cause);

        held.CurrentView().Hold.ShouldBe(new Hold(HoldKind.Freeze, "Incident", null, Ready: true));
        held.CurrentView().Progress.WaitingOn.ShouldBeEmpty();
        InboxRow.Of(held.Open()).ShouldAllBe(row => !row.Open);
        ApprovalTimers.Upcoming(held.Open()).ShouldBeEmpty();
        held.When(Minutes(600)).When(RunDueTimers()).ThenUnchanged()
            .When(Lifted()).When(RunDueTimers()).Then(Decided(Outcome.Approved, cause))
            .When(RunDueTimers()).ThenUnchanged();
        held.CurrentView().Hold.ShouldBeNull();
    }

    [Theory]
    [MemberData(nameof(Causes))]
    public void Rejection_cancellation_and_superseding_go_before_a_due_release(Cause cause)
    {
        ReadyBy(cause).When(Lifted()).When(Reject(Bob)).Then(VoteCast(Bob), Decided(Outcome.Rejected));
        ReadyBy(cause).When(Lifted()).When(Cancel(Rita)).Then(Decided(Outcome.Cancelled, Cause.Cancel));
        ReadyBy(cause).When(Lifted()).When(RestoreRules.CancelReady).Then(Decided(Outcome.Cancelled, Cause.Cancel));
        ReadyBy(cause).When(Lifted()).When(new ApprovalCommand.Supersede(Id)).Then(Decided(Outcome.Cancelled, Cause.Superseded));
    }

    [Fact]
    public void Newer_request_does_not_revoke_a_frozen_approval() =>
        Given(Requested(), Approved(Ann), During(Incident)).When(new ApprovalCommand.Supersede(Id)).ThenUnchanged();

    [Fact]
    public void Ready_request_needs_no_further_approval_delegation_or_reminder()
    {
        var held = ReadyBy(Cause.Votes)
            .When(Approve(Ann)).ThenUnchanged()
            .When(Approve(Bob)).ThenRefused(RefusalCode.StageNotOpen)
            .When(DelegateTo(Bob, Dora)).ThenRefused(RefusalCode.StageNotOpen)
            .When(Remind(Rita)).ThenRefused(RefusalCode.StageNotOpen)
            .When(Comment(Bob)).Then(Commented(Bob));

        AvailableActions.Of(held.Open(), Bob, Start).WhyOnlyReject.ShouldNotBeNull();
    }

    [Fact]
    public void Decision_that_does_not_know_the_freezes_releases_nothing() =>
        Decider.Decide(Id, ReadyBy(Cause.Votes).Open(), RunDueTimers(), Start).Events.ShouldBeEmpty();

    [Fact]
    public void Retraction_restarts_the_deadline_and_resumes_the_escalation()
    {
        var request = Request(escalation: [Level(30, Dora.Self)]) with { RemindBeforeMs = [600_000] };

        var reopened = Given(During(Incident), Requested(request), Minutes(10), Approved(Ann), Minutes(90), Lifted())
            .When(Retract(Ann)).Then(VoteRetracted(Ann), Reopened()).Open();

        ApprovalTimers.Upcoming(reopened).Select(timer => (timer.Kind, (timer.At - Start).TotalMinutes))
            .ShouldBe([(TimerKind.Escalation, 120), (TimerKind.Reminder, 150), (TimerKind.Deadline, 160)]);
        InboxRow.Of(reopened).ShouldAllBe(row => row.Open);
        reopened.ReadyAt.ShouldBeNull();
    }

    [Fact]
    public void Retraction_takes_an_escalation_that_was_already_due_when_the_request_became_ready()
    {
        var stage = StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Operator.Self));
        var request = Request(stages: [stage], escalation: [Level(10, Bob.Self), Level(20, Dora.Self)]);

        var reopened = Given(During(Incident), Requested(request), Approved(Ann), Approved(Bob), Minutes(30))
            .When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Schedule), BecameReady())
            .When(Retract(Ann)).Then(VoteRetracted(Ann), Reopened(), Escalated(2, EscalationTrigger.Schedule)).Open();

        InboxRow.Of(reopened).ShouldContain(row => row.Principal == Dora.Self.Text && row.Open);
    }

    [Fact]
    public void Rejection_below_the_threshold_reopens_only_a_request_that_lacks_its_votes()
    {
        Given(During(Incident), Requested(rejections: 2), Approved(Ann))
            .When(Reject(Bob)).Then(VoteCast(Bob))
            .When(Retract(Bob)).Then(VoteRetracted(Bob));
        Given(During(Incident), Requested(Request(timeoutAction: TimeoutAction.Approve, rejections: 2)), Minutes(60))
            .When(Reject(Bob)).Then(BecameReady(Cause.Timeout), VoteCast(Bob), Reopened());
    }

    [Fact]
    public void Delegation_that_completes_the_last_stage_cannot_be_revoked()
    {
        var (lawyer, deputy) = (Ann.In(Legal), Bob.In(Security));
        var request = Request(stages: [StageOf(OneOf(Legal), OneOf(Security))]);

        Given(During(Incident), Requested(request), DelegatedTo(lawyer, deputy), Approved(deputy), Approved(Carl.In(Security)))
            .When(RevokeDelegation(lawyer)).ThenRefused(RefusalCode.AlreadyVoted);
    }

    [Fact]
    public void Validity_runs_from_the_release()
    {
        var released = Given(During(Incident), Requested(Request() with { ValidForMs = 600_000 }), Approved(Ann), Minutes(9), Lifted())
            .When(RunDueTimers()).Decision();

        released.ReadyAt.ShouldBe(Start);
        released.Decision.By.ShouldBe([Ann.Self]);
        ReceiptView.Of(released).DecidedAt.ShouldBe(Start.AddMinutes(9));
        ReceiptView.Of(released).ValidUntil.ShouldBe(Start.AddMinutes(19));
    }

    [Theory]
    [InlineData(600_000L, null, 15)]
    [InlineData(null, 600_000L, 10)]
    [InlineData(600_000L, 720_000L, 12)]
    public void Request_that_stays_ready_too_long_is_rejected(long? validForMs, long? waitsForMs, int minutes)
    {
        var request = Request(timeoutAction: TimeoutAction.Approve) with { ValidForMs = validForMs, WaitsForMs = waitsForMs };
        var held = Given(During(Incident), Requested(request), Minutes(5), Approved(Ann));

        held.Open().Deadline.ShouldBe(Start.AddMinutes(minutes));
        held.When(Minutes(minutes - 5)).When(Lifted()).When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout));
        held.Decision().Decision.Reason.ShouldEndWith("A freeze applies until it is lifted. Reason: Incident");
    }

    [Fact]
    public void Revoked_allowance_returns_the_request_to_its_approvers() => ReadyBy(Cause.Allowance)
        .When(new ApprovalCommand.ReturnToApprovers(Id)).ThenUnchanged()
        .When(Lifted()).When(new ApprovalCommand.ReturnToApprovers(Granted.Approval)).Then(Reopened())
        .When(new ApprovalCommand.ReturnToApprovers(Granted.Approval)).ThenUnchanged()
        .When(Approve(Bob)).Then(VoteCast(Bob), Decided(Outcome.Approved));

    [Theory]
    [InlineData(null, false)]
    [InlineData(AllowanceEnd.Time, false)]
    [InlineData(AllowanceEnd.Person, true)]
    [InlineData(AllowanceEnd.Rights, true)]
    [InlineData(AllowanceEnd.Policy, true)]
    public void Expiry_does_not_withdraw_an_allowance(AllowanceEnd? end, bool isWithdrawn)
    {
        var granting = Given(Requested(), Approved(Ann)).Decision() with { Allowance = new Allowance("call", 1, 1, Start) { Ended = end } };

        HoldRules.IsAllowanceWithdrawn(granting).ShouldBe(isWithdrawn);
        HoldRules.IsAllowanceWithdrawn(granting with { Revocation = new(Ann.Self, "Wrong", Start) }).ShouldBeTrue();
    }

    [Fact]
    public void Restore_neither_releases_a_request_twice_nor_loses_a_retraction()
    {
        AfterRestore().Ready.ShouldNotBeNull();
        AfterRestore(Retracted(Ann)).ShouldBeOfType<Approval.Pending>().Ready.ShouldBeNull();
        ApprovalView.StatusOf(AfterRestore(Lifted(), Done(RunDueTimers()))).ShouldBe(ApprovalStatus.Cancelled);
    }

    private static Approval AfterRestore(params PastStep[] lost)
    {
        var scenario = ReadyBy(Cause.Votes).When(Minutes(1));
        var backup = scenario.Open();
        foreach (var step in lost)
            scenario.When(step);
        var later = new LaterState(Approval: scenario.Approval!, LostEvents: null, WasUsed: false);
        return RestoreRules.Restrict(backup, later, [], scenario.Now).After!;
    }
}
