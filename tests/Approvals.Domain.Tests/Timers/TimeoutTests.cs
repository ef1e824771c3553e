using Approvals.Domain.Requests;
using Approvals.Domain.Stages;

namespace Approvals.Domain.Tests.Timers;

public sealed class TimeoutTests
{
    private static DateTimeOffset At(double minutes) => Start.AddMinutes(minutes);

    [Fact]
    public void Timeout_does_not_happen_before_the_deadline() => Given(Requested(), Minutes(60), Milliseconds(-1)).When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Timeout_rejects_at_the_deadline() =>
        Given(Requested(), Minutes(60)).When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout))
            .ThenState(approval => ((Approval.Decided)approval).Decision.By.ShouldBeEmpty());

    [Fact]
    public void Timeout_approves_at_the_deadline_if_the_policy_says_so() =>
        Given(Requested(Request(timeoutAction: TimeoutAction.Approve)), Minutes(60)).When(RunDueTimers()).Then(Decided(Outcome.Approved, Cause.Timeout));

    [Fact]
    public void Vote_after_ten_years_is_accepted_without_a_timeout() =>
        Given(Requested(Request(timeoutMinutes: null)), Minutes(60 * 24 * 3650)).When(Approve(Ann)).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Fact]
    public void Vote_after_the_deadline_finds_the_timeout() =>
        Given(Requested(), Minutes(60)).When(Approve(Ann)).ThenRefused(RefusalCode.AlreadyDecided, Decided(Outcome.Rejected, Cause.Timeout));

    [Fact]
    public void Vote_in_the_last_millisecond_is_accepted() =>
        Given(Requested(), Minutes(60), Milliseconds(-1)).When(Approve(Ann)).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Fact]
    public void Timeout_does_not_happen_after_the_decision() => Given(Requested(), Approved(Ann), Minutes(600)).When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Timers_of_a_missing_approval_change_nothing() => Given().When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Timeout_escalates_to_the_next_level_with_a_new_deadline() =>
        Given(Requested(Escalating(Level(null, Dora.Self))), Minutes(60)).When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Timeout))
            .ThenState(approval => ((Approval.Pending)approval).Deadline.ShouldBe(At(120)));

    [Fact]
    public void Escalation_target_may_vote_after_the_escalation() =>
        Given(Requested(Escalating(Level(null, Dora.Self))), Minutes(60)).When(Approve(Dora))
            .Then(Escalated(1, EscalationTrigger.Timeout), VoteCast(Dora), Decided(Outcome.Approved));

    [Fact]
    public void Escalation_target_may_not_read_before_the_escalation() =>
        Given(Requested(Escalating(Level(null, Dora.Self))), Minutes(59)).When(Approve(Dora)).ThenRefused(RefusalCode.NotFound);

    [Fact]
    public void Timeout_after_the_last_escalation_level_rejects() =>
        Given(Requested(Escalating(Level(null, Dora.Self), Level(null, Legal))), Minutes(60), Done(RunDueTimers()), Minutes(60), Done(RunDueTimers()), Minutes(60))
            .When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout))
            .ThenState(approval => approval.EscalationLevel.ShouldBe(2));

    [Fact]
    public void Escalation_after_a_long_outage_gives_its_targets_the_full_time() =>
        Given(Requested(Escalating(Level(null, Dora.Self), Level(null, Legal))), Minutes(600)).When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Timeout))
            .ThenState(approval => ((Approval.Pending)approval).Deadline.ShouldBe(At(660)));

    [Fact]
    public void Request_is_rejected_when_whoever_asked_waits_no_more_whatever_its_policy_says() =>
        Given(Requested(Request(timeoutAction: TimeoutAction.Approve) with { WaitsForMs = 600_000 }), Minutes(10)).When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout))
            .ThenState(approval => (approval.Deadline, approval.TimeoutAction).ShouldBe((At(10), TimeoutAction.Reject)));

    [Fact]
    public void Longer_wait_changes_nothing() =>
        Given(Requested(Request(timeoutAction: TimeoutAction.Approve) with { WaitsForMs = 7_200_000 }), Minutes(60)).When(RunDueTimers()).Then(Decided(Outcome.Approved, Cause.Timeout));

    [Fact]
    public void Escalation_gives_no_more_time_than_whoever_asked_waits() =>
        Given(Requested(Escalating(Level(null, Dora.Self), Level(null, Legal)) with { WaitsForMs = 5_400_000 }), Minutes(60), Done(RunDueTimers()), Minutes(30))
            .When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout));

    [Fact]
    public void Scheduled_escalation_keeps_the_deadline() =>
        Given(Requested(Request(escalation: [Level(15, Dora.Self)])), Minutes(15)).When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Schedule))
            .ThenState(approval => ((Approval.Pending)approval).Deadline.ShouldBe(At(60)));

    [Fact]
    public void Scheduled_escalation_time_counts_from_the_creation() =>
        Given(Requested(Request(escalation: [Level(15, Dora.Self), Level(20, Legal)])), Minutes(15), Done(RunDueTimers()), Minutes(5))
            .When(RunDueTimers()).Then(Escalated(2, EscalationTrigger.Schedule));

    [Fact]
    public void Several_due_escalations_happen_together() =>
        Given(Requested(Request(escalation: [Level(15, Dora.Self), Level(20, Legal), Level(25, Security)])), Minutes(24)).When(RunDueTimers())
            .Then(Escalated(1, EscalationTrigger.Schedule), Escalated(2, EscalationTrigger.Schedule));

    [Fact]
    public void Due_timers_are_applied_in_order_after_an_outage() =>
        Given(Requested(Request(escalation: [Level(15, Dora.Self)])), Minutes(90)).When(RunDueTimers())
            .Then(Escalated(1, EscalationTrigger.Schedule), Decided(Outcome.Rejected, Cause.Timeout));

    [Fact]
    public void Scheduled_escalation_after_the_deadline_does_not_happen() =>
        Given(Requested(Request(escalation: [Level(75, Dora.Self)])), Minutes(90)).When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout));

    [Fact]
    public void Escalation_by_timeout_is_not_repeated_at_its_scheduled_time() =>
        Given(Requested(Escalating(Level(75, Dora.Self), Level(null, Legal))), Minutes(60), Done(RunDueTimers()), Minutes(15)).When(RunDueTimers()).ThenUnchanged();

    [Fact]
    public void Timeout_at_the_time_of_a_scheduled_escalation_takes_its_level_and_leaves_time_to_vote() =>
        Given(Requested(Escalating(Level(60, Dora.Self))), Minutes(60)).When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Timeout))
            .ThenState(approval => ((Approval.Pending)approval).Deadline.ShouldBe(At(120)));

    [Fact]
    public void Escalation_targets_count_for_every_rule_of_the_open_and_later_stages() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Ann.Self), OneOf(Bob.Self)), StageOf(OneOf(Carl.Self))], escalation: [Level(15, Legal)])),
                Minutes(15), Approved(Dora.In(Legal)), Approved(Person("erik", Legal)))
            .When(Approve(Person("fay", Legal))).Then(VoteCast(Person("fay")), Decided(Outcome.Approved));

    [Fact]
    public void Escalation_decides_if_the_existing_votes_are_then_enough() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Security), OneOf(Carl.Self))], escalation: [Level(15, Legal)])),
                Approved(Ann.In(Security)), Approved(Bob.In(Security, Legal)), Minutes(15))
            .When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Schedule), Decided(Outcome.Approved))
            .ThenState(approval => ((Approval.Decided)approval).Decision.By.ShouldBe([Ann.Self, Bob.Self]));

    [Fact]
    public void Escalation_opens_the_next_stage_if_the_existing_votes_are_then_enough() =>
        Given(Requested(Request(
                    stages: [StageOf(OneOf(Security), OneOf(Carl.Self)), StageOf(OneOf(Dora.Self))], escalation: [Level(null, Legal)], timeoutAction: TimeoutAction.Escalate)),
                Approved(Ann.In(Security)), Approved(Bob.In(Security, Legal)), Minutes(60))
            .When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Timeout), StageOpened(1));

    [Fact]
    public void Times_are_stored_in_whole_milliseconds()
    {
        var scenario = Given().After(TimeSpan.FromTicks(12_345)).When(Create(Request()));
        scenario.Approval!.CreatedAt.ShouldBe(Start.AddMilliseconds(1));
        scenario.Open().Deadline.ShouldBe(Start.AddMilliseconds(1).AddHours(1));
    }

    [Fact]
    public void Level_without_a_time_is_taken_with_the_next_one_that_has_a_time() =>
        Given(Requested(Request(from: [Security], escalation: [Level(null, Dora.Self), Level(15, Legal)])), Minutes(15))
            .When(RunDueTimers()).Then(Escalated(1, EscalationTrigger.Schedule), Escalated(2, EscalationTrigger.Schedule));

    [Fact]
    public void Clock_that_goes_back_does_not_give_an_event_an_earlier_time() =>
        Given(Requested(quorum: 2), Minutes(10), Approved(Ann), Minutes(-5)).When(Approve(Bob)).Then(VoteCast(Bob), Decided(Outcome.Approved))
            .ThenState(approval => approval.UpdatedAt.ShouldBe(At(10)));

    private static ApprovalRequest Escalating(params EscalationLevel[] levels) => Request(escalation: levels, timeoutAction: TimeoutAction.Escalate);
}
