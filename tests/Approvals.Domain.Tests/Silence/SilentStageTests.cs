using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;
using static Approvals.Domain.Tests.Silence.SilenceSteps;

namespace Approvals.Domain.Tests.Silence;

/// <summary>Approval by timeout with several stages: each stage gets its full time, and a silent approver counts once.</summary>
public sealed class SilentStageTests
{
    private static readonly Stage Lead = StageOf(OneOf(Ann.Self));
    private static readonly Stage Cfo = StageOf(OneOf(Bob.Self));
    private static readonly Stage AnnOrBob = StageOf(OneOf(Ann.Self, Bob.Self));
    private static readonly PastStep TimedOut = new(scenario => TimeOut(scenario).Open());

    [Fact]
    public void Silence_opens_the_next_stage_with_its_full_time()
    {
        var scenario = Given(Requested(Consent(Lead, Cfo)));
        Forecast(scenario).OpensNextStage.ShouldBeTrue();
        TimeOut(scenario).Then(StageOpened(1)).Open().Deadline.ShouldBe(Start.AddHours(2));
        ShouldTimeOutWith(scenario, null);
    }

    [Fact]
    public void Vote_a_second_before_the_deadline_opens_the_next_stage_with_its_full_time() =>
        Given(Requested(Consent(Lead, Cfo)), Milliseconds(3_599_000), Approved(Ann)).Open().Deadline.ShouldBe(Start.AddSeconds(7_199));

    [Fact]
    public void Stage_after_a_late_timeout_gets_its_own_time_from_its_opening() =>
        Given(Requested(Consent(Lead, Cfo with { TimeoutMs = 600_000 })), Minutes(600)).When(RunDueTimers())
            .Then(StageOpened(1)).Open().Deadline.ShouldBe(Start.AddMinutes(610));

    [Fact]
    public void Vote_that_completes_a_request_after_silence_has_the_cause_timeout() =>
        Given(Requested(Consent(Lead, Cfo)), TimedOut).When(Approve(Bob))
            .Then(VoteCast(Bob), ApprovedByTimeout).Decision().Decision.By.ShouldBe([Bob.Self]);

    [Fact]
    public void Later_stage_without_approvers_rejects() =>
        ShouldTimeOutWith(Given(Requested(Consent(Lead, Cfo)), Knowing(Present(Ann)), TimedOut), SilenceObstacle.TooFewApprovers);

    [Theory]
    [InlineData(0, null)]
    [InlineData(1, SilenceObstacle.Outage)]
    public void Final_period_of_a_short_stage_starts_at_its_opening(int afterOpeningMs, SilenceObstacle? obstacle)
    {
        var evidence = Present(Bob) with { AvailableSince = Start.AddHours(1).AddMilliseconds(afterOpeningMs) };
        ShouldTimeOutWith(Given(Requested(Consent(Lead, Cfo with { TimeoutMs = 2_000 })), TimedOut, Knowing(evidence)), obstacle);
    }

    [Theory]
    [InlineData(60_000, null)]
    [InlineData(59_999, SilenceObstacle.TooLittleTime)]
    public void Stage_that_an_older_version_opened_needs_a_minute(int beforeDeadlineMs, SilenceObstacle? obstacle)
    {
        var opened = Given(Requested(Consent(Lead, Cfo)), Milliseconds(3_600_000 - beforeDeadlineMs), Approved(Ann)).Open();
        var deadline = Start.AddHours(1);
        SilenceRule.Evaluate(opened with { Deadline = deadline }, Present(Bob), deadline).Obstacle.ShouldBe(obstacle);
    }

    [Fact]
    public void No_stage_passes_by_silence_while_a_mandatory_stage_is_incomplete()
    {
        var mandatory = Cfo with { IsMandatory = true };
        TimeOut(Given(Requested(Consent(Lead, mandatory)))).Then(RejectedByTimeout).Decision().Decision.Reason
            .ShouldBe("The timeout did not approve this request, because a mandatory stage is incomplete.");
        TimeOut(Given(Requested(Consent(mandatory, Lead)))).Then(RejectedByTimeout);
        TimeOut(Given(Requested(Consent(mandatory, Lead)), Approved(Bob))).Then(ApprovedByTimeout);
    }

    [Fact]
    public void Stage_that_the_requester_cannot_wait_for_rejects()
    {
        var scenario = Given(Requested(Consent(Lead, Cfo) with { WaitsForMs = 5_400_000 }), TimedOut);
        scenario.Open().Deadline.ShouldBe(Start.AddMinutes(90));
        SilenceRule.AppliesTo(scenario.Approval).ShouldBeFalse();
        TimeOut(scenario).Then(RejectedByTimeout);
    }

    [Fact]
    public void Silent_approver_does_not_pass_two_stages() =>
        ShouldTimeOutWith(Given(Requested(Consent(Lead, AnnOrBob)), Knowing(Present(Ann)), TimedOut), SilenceObstacle.TooFewApprovers);

    [Fact]
    public void Voter_does_not_pass_a_later_stage_by_silence() =>
        ShouldTimeOutWith(Given(Requested(Consent(Lead, AnnOrBob)), Knowing(Present(Ann)), Approved(Ann)), SilenceObstacle.TooFewApprovers);

    [Fact]
    public void Person_whose_silence_was_needed_can_reject_a_later_stage_but_cannot_approve_it() =>
        Given(Requested(Consent(Lead, AnnOrBob)), TimedOut)
            .When(Approve(Ann)).ThenRefused(RefusalCode.AlreadyVoted)
            .When(Reject(Ann)).Then(VoteCast(Ann), Decided(Outcome.Rejected));

    [Fact]
    public void Person_who_can_only_reject_is_still_offered_a_vote()
    {
        var scenario = Given(Requested(Consent(Lead, AnnOrBob)), TimedOut);
        var actions = AvailableActions.Of(scenario.Open(), Ann, scenario.Now);
        (actions.CanVote, actions.Approve.IsOpen, actions.Reject.IsOpen).ShouldBe((true, false, true));
    }

    [Fact]
    public void Either_of_two_silent_people_can_approve_later_but_not_both()
    {
        var request = Consent(AnnOrBob, StageOf(TwoOf(Ann.Self, Bob.Self, Carl.Self)));
        Given(Requested(request), TimedOut, Approved(Ann)).When(Approve(Bob)).ThenRefused(RefusalCode.AlreadyVoted);
        Given(Requested(request), TimedOut, Approved(Bob)).When(Approve(Ann)).ThenRefused(RefusalCode.AlreadyVoted);
        Given(Requested(request), TimedOut, Approved(Bob), Retracted(Bob)).When(Approve(Ann)).Then(VoteCast(Ann));
    }

    [Fact]
    public void Earlier_stage_leaves_the_person_whom_a_later_stage_needs() =>
        ShouldTimeOutWith(Given(Requested(Consent(AnnOrBob, Lead)), TimedOut), null);

    [Fact]
    public void Right_that_counted_by_silence_does_not_count_again_through_a_delegate()
    {
        var request = Consent(Lead, AnnOrBob);
        var scenario = Given(Requested(request), Knowing(Present(Ann, Carl)), TimedOut, DelegatedTo(Ann, Carl));
        scenario.When(Approve(Carl)).ThenRefused(RefusalCode.AlreadyVoted);
        ShouldTimeOutWith(scenario, SilenceObstacle.TooFewApprovers);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Vote_is_not_delegated_to_a_person_whose_silence_has_counted(bool isAway) =>
        Given(Requested(Consent(Lead, Cfo)), TimedOut)
            .When(DelegateTo(Bob, Ann) with { Automatic = isAway }).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegate_of_a_counted_person_still_approves_in_their_own_right() =>
        Given(Requested(Consent(Lead, StageOf(OneOf(Ann.Self, Security)))), TimedOut, DelegatedTo(Ann, Bob))
            .When(Approve(Bob.In(Security))).Then(VoteCast(Bob), ApprovedByTimeout)
            .Decision().Votes.ShouldHaveSingleItem().Delegators.ShouldBeEmpty();

    [Fact]
    public void Vote_of_a_delegate_uses_up_the_silent_delegator()
    {
        var request = Consent(AnnOrBob, StageOf(TwoOf(Ann.Self, Bob.Self, Dora.Self)));
        Given(Requested(request), TimedOut, DelegatedTo(Ann, Carl), Approved(Carl))
            .When(Approve(Bob)).ThenRefused(RefusalCode.AlreadyVoted);
    }

    [Fact]
    public void Stage_that_shares_votes_counts_a_silent_person_again()
    {
        var request = Consent(Lead, Lead with { ShareVotes = true });
        ShouldTimeOutWith(Given(Requested(request), TimedOut), null);
        Given(Requested(request), TimedOut).When(Approve(Ann)).Then(VoteCast(Ann), ApprovedByTimeout);
    }

    [Fact]
    public void Person_who_was_silent_in_a_stage_that_shares_votes_does_not_count_in_a_later_one()
    {
        var both = StageOf(TwoOf(Ann.Self, Bob.Self)) with { ShareVotes = true };
        var request = Consent(Lead, both, StageOf(OneOf(Bob.Self, Carl.Self)));
        var scenario = Given(Requested(request), Knowing(Present(Ann, Bob)), TimedOut, TimedOut);
        scenario.When(Approve(Bob)).ThenRefused(RefusalCode.AlreadyVoted);
        ShouldTimeOutWith(scenario, SilenceObstacle.TooFewApprovers);
    }

    [Fact]
    public void Large_group_passes_each_stage_without_storing_its_members()
    {
        var members = Enumerable.Range(0, 1_000).Select(number => Person($"member-{number}", Security));
        var stage = StageOf(TwoOf(Security));
        var scenario = Given(Requested(Consent(stage, stage)), Knowing(Present([.. members])), TimedOut);
        scenario.Open().SilentStages.ShouldNotBeNull().Places.ShouldBeEmpty();
        ShouldTimeOutWith(scenario, null);
    }

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData(500, null)]
    [InlineData(499, SilenceObstacle.TooFewApprovers)]
    public void Each_of_500_named_approvers_is_needed(int present, SilenceObstacle? obstacle)
    {
        var people = Enumerable.Range(0, 500).Select(number => Person($"approver-{number}")).ToArray();
        List<Principal> names = [.. people.Select(person => person.Self)];
        var request = Consent(StageOf(new Rule(names[..250], 250)), StageOf(new Rule(names[250..], 250)));
        ShouldTimeOutWith(Given(Requested(request), Knowing(Present(people[..present])), TimedOut), obstacle);
    }
}
