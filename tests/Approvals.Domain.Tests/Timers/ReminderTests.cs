using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Stages;

namespace Approvals.Domain.Tests.Timers;

public sealed class ReminderTests
{
    private static ApprovalRequest Reminding(params long[] minutesBefore) =>
        Request(quorum: 2) with { RemindBeforeMs = [.. minutesBefore.Select(minutes => minutes * 60_000)] };

    [Fact]
    public void Reminder_is_sent_before_the_deadline() =>
        Given(Requested(Reminding(5)), Minutes(55)).When(RunDueTimers()).Then(Reminded(marks: 1));

    [Fact]
    public void Reminder_is_not_sent_a_millisecond_early() => Given(Requested(Reminding(5)), Minutes(55), Milliseconds(-1)).When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Reminder_is_sent_once() => Given(Requested(Reminding(5)), Minutes(55), Done(RunDueTimers()), Minutes(1)).When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Reminder_times_may_have_any_order_and_duplicates() =>
        Given(Requested(Reminding(5, 30, 5)), Minutes(30), Done(RunDueTimers()), Minutes(25)).When(RunDueTimers()).Then(Reminded(marks: 2));

    [Fact]
    public void Several_missed_reminders_are_sent_as_one() =>
        Given(Requested(Reminding(5, 10, 30)), Minutes(52)).When(RunDueTimers()).Then(Reminded(marks: 2));

    [Fact]
    public void Reminder_is_not_sent_at_the_deadline() =>
        Given(Requested(Reminding(5)), Minutes(60)).When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout));

    [Fact]
    public void Missed_reminder_does_not_move_the_timeout_before_a_scheduled_escalation() =>
        Given(Requested(Reminding(50) with { Escalation = [Level(20, Dora.Self), Level(null, Legal)], TimeoutAction = TimeoutAction.Escalate }), Minutes(60))
            .When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Schedule), Escalated(2, EscalationTrigger.Timeout));

    [Fact]
    public void Reminder_time_before_the_creation_is_ignored() => Given(Requested(Reminding(60, 90))).When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Reminder_time_before_the_creation_is_ignored_where_whoever_asked_waits_for_a_short_time() =>
        Given(Requested(Reminding(20) with { WaitsForMs = 600_000 })).When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Reminder_time_before_the_creation_is_ignored_after_the_deadline_moved() =>
        Given(Requested(Reminding(90) with { Escalation = [Level(null, Dora.Self)], TimeoutAction = TimeoutAction.Escalate }), Minutes(60))
            .When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Timeout));

    [Fact]
    public void Reminders_are_sent_again_for_a_moved_deadline() =>
        Given(Requested(Reminding(5) with { Escalation = [Level(null, Dora.Self)], TimeoutAction = TimeoutAction.Escalate }),
                Minutes(55), Done(RunDueTimers()), Minutes(5), Done(RunDueTimers()), Minutes(55))
            .When(RunDueTimers()).Then(Reminded(marks: 1));

    [Fact]
    public void Reminder_at_the_time_of_an_escalation_is_not_sent_to_those_who_join() =>
        Given(Requested(Reminding(5) with { Escalation = [Level(55, Dora.Self)] }), Minutes(55)).When(RunDueTimers())
            .Then(Reminded(marks: 1), Escalated(1, EscalationTrigger.Schedule))
            .ThenResult(result => ((ApprovalEvent.Reminded)result.Events[0].Event).To.ShouldBe([Ann.Self, Bob.Self, Carl.Self]));

    [Fact]
    public void Scheduled_escalation_does_not_repeat_reminders() =>
        Given(Requested(Reminding(30) with { Escalation = [Level(40, Dora.Self)] }), Minutes(30), Done(RunDueTimers()), Minutes(10))
            .When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Schedule));

    [Fact]
    public void Reminder_is_not_sent_without_a_deadline() =>
        Given(Requested(Reminding(5) with { TimeoutMs = null }), Minutes(5000)).When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Reminder_is_sent_to_the_missing_voters() =>
        Given(Requested(Reminding(5)), Approved(Ann), DelegatedTo(Bob, Dora), Minutes(55)).When(RunDueTimers())
            .ThenResult(result => ((ApprovalEvent.Reminded)result.Events.Single().Event).To.ShouldBe([Dora.Self, Carl.Self]));

    [Fact]
    public void Manual_reminder_by_the_requester_is_sent() => Given(Requested()).When(Remind(Rita)).Then(Reminded());

    [Fact]
    public void Manual_reminder_within_a_minute_of_the_last_changes_nothing() =>
        Given(Requested(), Done(Remind(Rita)), Minutes(1), Milliseconds(-1)).When(Remind(Rita)).ThenUnchanged();

    [Fact]
    public void Manual_reminder_a_minute_after_the_last_is_sent() => Given(Requested(), Done(Remind(Rita)), Minutes(1)).When(Remind(Rita)).Then(Reminded());

    [Fact]
    public void Manual_reminder_after_a_scheduled_one_is_sent() =>
        Given(Requested(Reminding(5)), Minutes(55), Done(RunDueTimers())).When(Remind(Rita)).Then(Reminded());

    [Fact]
    public void Scheduled_reminder_after_a_manual_one_is_sent() =>
        Given(Requested(Reminding(5)), Done(Remind(Rita)), Minutes(55)).When(RunDueTimers()).Then(Reminded(marks: 1));

    [Fact]
    public void Scheduled_reminder_does_not_count_toward_the_limit_of_manual_ones() =>
        Given(Requested(Reminding(5)), Minutes(55)).When(RunDueTimers()).Then(Reminded(marks: 1)).ThenState(approval => approval.Nudges.ShouldBe(0));

    [Fact]
    public void Manual_reminder_by_an_operator_is_sent() => Given(Requested()).When(Remind(Operator)).Then(Reminded());

    [Fact]
    public void Manual_reminder_by_an_approver_is_forbidden() => Given(Requested()).When(Remind(Ann)).ThenRefused(RefusalCode.Forbidden);

    [Fact]
    public void Manual_reminder_without_the_role_requester_is_forbidden() => Given(Requested()).When(Remind(Rita.As(Roles.Approver))).ThenRefused(RefusalCode.Forbidden);

    [Fact]
    public void Manual_reminder_by_another_requester_is_not_found() => Given(Requested()).When(Remind(Stranger)).ThenRefused(RefusalCode.NotFound);

    [Fact]
    public void Manual_reminder_after_the_decision_is_refused() => Given(Requested(), Approved(Ann)).When(Remind(Rita)).ThenRefused(RefusalCode.AlreadyDecided);

    [Fact]
    public void Manual_reminder_with_a_stale_version_is_refused() => Given(Requested()).When(Remind(Rita) with { IfMatch = [9] }).ThenRefused(RefusalCode.VersionMismatch);
}
