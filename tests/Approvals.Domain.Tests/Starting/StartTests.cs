using Approvals.Domain.Holds;
using Approvals.Domain.Notifications;
using Approvals.Domain.Starting;
using static Approvals.Domain.Tests.Holds.HoldSteps;

namespace Approvals.Domain.Tests.Starting;

public sealed class StartTests
{
    private static readonly ApprovalCommand.Start First = new(Rita, "first");
    private static readonly ApprovalCommand.Start Second = new(Rita, "second");

    private static readonly PastStep RequestedForTenMinutes = Requested(Request() with { ValidForMs = 600_000 });

    [Fact]
    public void First_start_is_an_event_and_must_be_committed_before_the_expiry()
    {
        var result = Given(RequestedForTenMinutes, Approved(Ann)).When(First with { ReportsResult = true }).Last!;

        var started = result.Events.ShouldHaveSingleItem();
        (started.Event, started.Actor).ShouldBe((new ApprovalEvent.Started(ReportsResult: true), Rita.Self));
        (result.Start!.Run, result.Start.IsFirst, result.NotAfter, result.FreezeChanges).ShouldBe(("first", true, Start.AddMinutes(10), 0));
        NotificationRules.For(result.After!, started).ShouldHaveSingleItem().Recipient.ShouldBe(Notification.Nobody);
    }

    [Fact]
    public void Repeat_is_checked_again_and_adds_no_event()
    {
        var started = Given(RequestedForTenMinutes, Approved(Ann), Done(First));

        started.When(First).ThenUnchanged().Last!.Start.ShouldNotBeNull().IsFirst.ShouldBeFalse();
        started.When(Second).ThenRefused(RefusalCode.AlreadyCollected);
        started.When(During(Incident)).When(First).ThenRefused(RefusalCode.Frozen).When(Second).ThenRefused(RefusalCode.AlreadyCollected);
        started.When(Minutes(10)).When(First).ThenRefused(RefusalCode.Expired).Last!.Start.ShouldBeNull();
    }

    [Fact]
    public void Stored_collection_without_an_event_keeps_the_approval_for_its_run()
    {
        var collected = Given(Requested(), Approved(Ann)).Decision() with { CollectedBy = "first", CollectedAt = Start };
        var facts = StartFacts.LoadedWith(collected, FreezeSet.None);

        var repeat = Decider.Decide(Id, collected, facts, First, Start);
        var other = Decider.Decide(Id, collected, facts, Second, Start);

        (repeat.Refusal, repeat.Events.Count, repeat.Start!.IsFirst).ShouldBe((null, 0, false));
        other.Refusal!.Code.ShouldBe(RefusalCode.AlreadyCollected);
    }

    [Fact]
    public void Only_a_valid_approval_starts_and_only_for_its_requester()
    {
        Given(Requested()).When(First).ThenRefused(RefusalCode.NotDecided);
        Given(Requested(), Rejected(Ann)).When(First).ThenRefused(RefusalCode.NotApproved);
        Given(Requested(), Cancelled()).When(First).ThenRefused(RefusalCode.NotApproved);
        Given(Requested(), Approved(Ann), Done(new ApprovalCommand.Revoke(Ann, "Wrong"))).When(First).ThenRefused(RefusalCode.Revoked);
        Given(Requested(), Approved(Ann), Done(Erase(Operator))).When(First).ThenRefused(RefusalCode.Erased);
        Given(Requested(), Approved(Ann)).When(First with { Caller = Operator }).ThenRefused(RefusalCode.Forbidden);
    }

    [Fact]
    public void Rejection_because_of_a_hold_has_a_reason_code()
    {
        var holiday = Holiday with { From = Start };

        CodeOf(Given(During(Incident), Requested(), Minutes(60)).When(RunDueTimers())).ShouldBe(ReasonCode.Frozen);
        CodeOf(Given(During(holiday)).When(Create(Request() with { WaitsForMs = 1000 }))).ShouldBe(ReasonCode.Frozen);
        CodeOf(Given(Requested(), Minutes(60)).When(RunDueTimers())).ShouldBeNull();
    }

    [Fact]
    public void Only_the_requester_can_withdraw()
    {
        var cancel = new ApprovalCommand.Cancel(Rita, "The job has ended.") { IsWithdrawal = true };
        var revoke = new ApprovalCommand.Revoke(Rita, "The job has ended.") { IsWithdrawal = true };

        CodeOf(Given(Requested()).When(cancel)).ShouldBe(ReasonCode.Withdrawn);
        CodeOf(Given(Requested()).When(cancel with { IsWithdrawal = false })).ShouldBeNull();
        CodeOf(Given(Requested()).When(cancel with { Caller = Operator })).ShouldBeNull();
        Given(Requested(), Approved(Ann)).When(revoke).Decision().Revocation!.ReasonCode.ShouldBe(ReasonCode.Withdrawn);
        Given(Requested(), Approved(Ann)).When(revoke with { Caller = Ann }).Decision().Revocation!.ReasonCode.ShouldBeNull();
    }

    private static ReasonCode? CodeOf(Scenario scenario) => scenario.Decision().Decision.ReasonCode;
}
