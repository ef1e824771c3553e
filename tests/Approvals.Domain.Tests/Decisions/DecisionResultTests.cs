using Approvals.Domain.Timers;

namespace Approvals.Domain.Tests.Decisions;

/// <summary>The time bounds of a decision result. The database accepts the result only between them.</summary>
public sealed class DecisionResultTests
{
    private static DateTimeOffset At(double minutes) => Start.AddMinutes(minutes);

    private static void ShouldHaveBounds(Scenario scenario, DateTimeOffset? notBefore, DateTimeOffset? notAfter) =>
        (scenario.Last!.NotBefore, scenario.Last.NotAfter).ShouldBe((notBefore, notAfter));

    [Fact]
    public void Create_is_valid_only_before_its_deadline() => ShouldHaveBounds(Given().When(Create(Request())), null, At(60));

    [Fact]
    public void Create_is_valid_only_before_its_first_escalation() =>
        ShouldHaveBounds(Given().When(Create(Request(escalation: [Level(15, Dora.Self)]))), null, At(15));

    [Fact]
    public void Create_is_valid_only_before_its_first_reminder() =>
        ShouldHaveBounds(Given().When(Create(Request() with { RemindBeforeMs = [300_000] })), null, At(55));

    [Fact]
    public void Create_with_an_escalation_that_a_commit_may_exceed_leaves_time_for_the_commit() =>
        ShouldHaveBounds(Given().When(Create(Request(escalation: [new(1, [Dora.Self])]))), null, Start.AddSeconds(2));

    [Fact]
    public void Vote_is_valid_only_before_the_deadline() => ShouldHaveBounds(Given(Requested(quorum: 2)).When(Approve(Ann)), null, At(60));

    [Fact]
    public void Deciding_vote_is_valid_only_before_the_deadline() => ShouldHaveBounds(Given(Requested()).When(Approve(Ann)), null, At(60));

    [Fact]
    public void Repeated_vote_is_valid_only_before_the_deadline() => ShouldHaveBounds(Given(Requested(2), Approved(Ann)).When(Approve(Ann)), null, At(60));

    [Fact]
    public void Refusal_is_valid_only_before_the_deadline() => ShouldHaveBounds(Given(Requested()).When(Approve(Dora)), null, At(60));

    [Fact]
    public void Check_for_due_timers_without_a_due_timer_is_valid_only_before_the_deadline() => ShouldHaveBounds(Given(Requested()).When(RunDueTimers()), null, At(60));

    [Fact]
    public void Vote_without_a_deadline_has_no_time_bounds() =>
        ShouldHaveBounds(Given(Requested(Request(timeoutMinutes: null))).When(Approve(Ann)), null, null);

    [Fact]
    public void Vote_after_the_decision_has_no_time_bounds() => ShouldHaveBounds(Given(Requested(), Approved(Ann)).When(Approve(Bob)), null, null);

    [Fact]
    public void Timeout_is_valid_only_from_the_deadline_on() => ShouldHaveBounds(Given(Requested(), Minutes(75)).When(RunDueTimers()), At(60), null);

    [Fact]
    public void Vote_after_the_deadline_has_the_time_bounds_of_the_timeout() => ShouldHaveBounds(Given(Requested(), Minutes(75)).When(Approve(Ann)), At(60), null);

    [Fact]
    public void Scheduled_escalation_is_valid_only_between_its_time_and_the_deadline() =>
        ShouldHaveBounds(Given(Requested(Request(escalation: [Level(15, Dora.Self)])), Minutes(20)).When(RunDueTimers()), At(15), At(60));

    [Fact]
    public void Several_escalations_are_valid_only_from_the_latest_time_on() =>
        ShouldHaveBounds(Given(Requested(Request(escalation: [Level(15, Dora.Self), Level(17, Legal)])), Minutes(20)).When(Approve(Dora)), At(17), At(60));

    [Fact]
    public void Several_escalations_out_of_order_are_valid_only_from_the_latest_time_on() =>
        ShouldHaveBounds(Given(Requested(Request(escalation: [Level(15, Dora.Self), Level(12, Legal)])), Minutes(20)).When(RunDueTimers()), At(15), At(60));

    [Fact]
    public void Timeout_that_moves_the_deadline_is_valid_only_before_the_new_deadline() =>
        ShouldHaveBounds(
            Given(Requested(Request(escalation: [Level(null, Dora.Self)], timeoutAction: Approvals.Domain.Requests.TimeoutAction.Escalate)), Minutes(75)).When(RunDueTimers()),
            At(60), At(135));

    [Fact]
    public void Create_with_a_timeout_that_a_commit_may_exceed_leaves_time_for_the_commit() =>
        ShouldHaveBounds(Given().When(Create(Request() with { TimeoutMs = 1 })), null, Start.AddSeconds(2));

    [Fact]
    public void Timeout_that_moves_the_deadline_by_less_than_a_commit_may_take_leaves_time_for_the_commit() =>
        ShouldHaveBounds(
            Given(
                Requested(Request(escalation: [Level(null, Dora.Self)], timeoutAction: Approvals.Domain.Requests.TimeoutAction.Escalate) with { TimeoutMs = 1 }),
                Minutes(1)).When(RunDueTimers()),
            Start.AddMilliseconds(1), At(1).AddSeconds(2));

    [Fact]
    public void Vote_is_valid_only_before_a_deadline_that_was_committed_however_near_it_is() =>
        ShouldHaveBounds(Given(Requested(Request() with { TimeoutMs = 1 })).When(Approve(Ann)), null, Start.AddMilliseconds(1));

    [Fact]
    public void Reminder_is_valid_only_between_its_time_and_the_deadline() =>
        ShouldHaveBounds(Given(Requested(Request() with { RemindBeforeMs = [300_000] }), Minutes(56)).When(RunDueTimers()), At(55), At(60));

    [Fact]
    public void Upcoming_timers_are_the_next_of_each_kind_in_order_of_time()
    {
        var request = Request(escalation: [Level(58, Dora.Self), Level(59, Legal)]) with { RemindBeforeMs = [300_000, 60_000] };
        ApprovalTimers.Upcoming(Given(Requested(request)).Approval).ShouldBe(
            [new ApprovalTimer(TimerKind.Reminder, At(55)), new ApprovalTimer(TimerKind.Escalation, At(58)), new ApprovalTimer(TimerKind.Deadline, At(60))]);
    }

    [Fact]
    public void Upcoming_timers_at_the_same_time_are_deadline_then_reminder_then_escalation()
    {
        var reminding = Request(escalation: [Level(55, Dora.Self)]) with { RemindBeforeMs = [300_000] };
        ApprovalTimers.Upcoming(Given(Requested(reminding)).Approval).Select(timer => timer.Kind).ShouldBe([TimerKind.Reminder, TimerKind.Escalation, TimerKind.Deadline]);
        var escalating = Request(escalation: [Level(60, Dora.Self)]);
        ApprovalTimers.Upcoming(Given(Requested(escalating)).Approval).Select(timer => timer.Kind).ShouldBe([TimerKind.Deadline, TimerKind.Escalation]);
    }

    [Fact]
    public void Upcoming_timers_of_a_decided_or_missing_approval_are_empty()
    {
        ApprovalTimers.Upcoming(Given(Requested(), Approved(Ann)).Approval).ShouldBeEmpty();
        ApprovalTimers.Upcoming(null).ShouldBeEmpty();
    }

    [Fact]
    public void Decision_is_deterministic()
    {
        var scenario = Given(Requested(2), Approved(Ann));
        ApprovalCommand command = Approve(Bob);
        var first = Decider.Decide(Id, scenario.Approval, command, Start);
        var second = Decider.Decide(Id, scenario.Approval, command, Start);
        first.Events.Select(recorded => recorded.ToString()).ShouldBe(second.Events.Select(recorded => recorded.ToString()));
        ApprovalText.Of(first.After).ShouldBe(ApprovalText.Of(second.After));
    }
}
