using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;
using static Approvals.Domain.Tests.Holds.HoldSteps;
using static Approvals.Domain.Tests.Silence.SilenceSteps;

namespace Approvals.Domain.Tests.Silence;

public sealed class SilentVoterTests
{
    [Fact]
    public void Person_with_two_names_is_silent_only_once()
    {
        var ann = Ann.In(Legal).Identified();

        Forecast(Given(Requested(Consent(StageOf(TwoOf(Legal)))), Knowing(Present(ann, ann.Renamed())))).Missing.ShouldBe(1);
    }

    [Fact]
    public void Change_of_access_under_any_name_discounts_the_silence()
    {
        var changes = new Dictionary<Principal, DateTimeOffset> { [Bob.Self] = Start.AddMinutes(59.5) };
        var evidence = Present(Ann.Identified(Bob.Self)) with { Changes = changes };
        var scenario = Given(Requested(Consent(StageOf(OneOf(Ann.Self)))), Knowing(evidence));

        Forecast(scenario).Explanation.ShouldEndWith("(1 missing)");
        ShouldTimeOutWith(scenario, SilenceObstacle.TooFewApprovers);
    }

    [Fact]
    public void Person_whose_silence_has_counted_cannot_approve_under_another_name()
    {
        var request = Consent(StageOf(OneOf(Ann.Self)), StageOf(OneOf(Legal)));

        TimeOut(Given(Requested(request), Knowing(Present(Ann.Identified()))))
            .When(Approve(Ann.Renamed().In(Legal))).ThenRefused(RefusalCode.AlreadyVoted);
        TimeOut(Given(Requested(request), Knowing(Present(Ann))))
            .When(Approve(Dora.Identified(Ann.Self).In(Legal))).ThenRefused(RefusalCode.AlreadyVoted);
    }

    [Fact]
    public void Large_group_does_not_hide_the_only_member_of_another_group()
    {
        var evidence = Present(Ann.In(Legal), Bob.In(Legal), Carl.In(Legal), Dora.In(Legal, Security));
        var scenario = Given(Requested(Consent(StageOf(OneOf(Legal), OneOf(Security)))), Knowing(evidence));

        Forecast(scenario).Explanation.ShouldBeNull();
        ShouldTimeOutWith(scenario, obstacle: null);
    }

    [Fact]
    public void Shared_destination_fills_every_rule_of_its_group() => ShouldTimeOutWith(
        Given(Requested(Consent(StageOf(OneOf(Legal), TwoOf(Legal)))), Knowing(Present() with { ReachedGroups = [Legal] })),
        obstacle: null);

    [Fact]
    public void Most_approvals_are_those_of_the_largest_alternative_of_each_stage() =>
        SilenceRule.MostApprovals(Consent(StageOf().WithSets([[OneOf()], [TwoOf(), TwoOf()]]), StageOf(OneOf()))).ShouldBe(5);

    [Fact]
    public void Silent_delegate_fills_one_rule_of_a_stage_that_shares_votes()
    {
        var request = Consent(StageOf(OneOf(Legal), OneOf(Security)) with { ShareVotes = true });

        Forecast(Given(Requested(request), DelegatedTo(Ann.In(Legal), Bob), Knowing(Present(Bob.In(Security))))).Missing.ShouldBe(1);
    }

    [Fact]
    public void Two_people_give_two_approvals_by_vote_or_silence_but_not_three()
    {
        ShouldTimeOutWith(SecondStage(OneOf(Legal)), obstacle: null);
        Forecast(SecondStage(TwoOf(Legal))).Missing.ShouldBe(1);
        Forecast(SecondStage(TwoOf(Legal)).When(Approved(Ann.In(Legal)))).Missing.ShouldBe(1);

        static Scenario SecondStage(Rule rule) => TimeOut(Given(
            Requested(Consent(StageOf(OneOf(Legal)), StageOf(rule, OneOf(Carl.Self)))),
            Knowing(Present(Ann.In(Legal), Bob.In(Legal), Carl))));
    }

    [Theory]
    [InlineData(59.0, true)]
    [InlineData(59.5, false)]
    public void Target_that_joined_for_lack_of_voters_counts_only_if_it_joined_before_the_final_period(double minutes, bool passes)
    {
        var request = Consent(StageOf(TwoOf(Ann.Self, Bob.Self, Carl.Self)), StageOf(OneOf(Ann.Self)));

        var scenario = Given(Requested(request with { Escalation = [Level(null, Dora.Self)] }), Knowing(Present(Dora)))
            .When(Minutes(minutes)).When(Approved(Ann))
            .When(Milliseconds(1)).When(Done(Comment(Rita)));

        Forecast(scenario).Obstacle.ShouldBe(passes ? null : SilenceObstacle.TooFewApprovers);
        Forecast(scenario.When(Retracted(Ann))).Missing.ShouldBe(2, "a retraction removes the only record of when the target joined");
    }

    [Fact]
    public void Time_on_hold_delays_when_an_escalation_target_counts()
    {
        var request = Consent(StageOf(OneOf(Ann.Self))) with { Escalation = [Level(60, Dora.Self)] };

        Forecast(Given(During(Incident), Requested(request), Approved(Ann), Minutes(10), Retracted(Ann), Knowing(Present(Dora))))
            .Missing.ShouldBe(1);
    }

    [Fact]
    public void Stage_that_shared_votes_have_completed_closes_when_silence_opens_it()
    {
        var request = Consent(StageOf(TwoOf(Ann.Self, Bob.Self)), StageOf(OneOf(Ann.Self)) with { ShareVotes = true });

        TimeOut(Given(Requested(request), Approved(Ann))).Then(StageOpened(1), ApprovedByTimeout);
    }

    [Fact]
    public void Reason_of_a_timeout_names_only_what_prevented_the_approval()
    {
        ReasonOf(Requested()).ShouldBeNull();
        ReasonOf(During(Incident), Requested(Consent(StageOf(OneOf(Legal)))), Knowing(Present())).ShouldStartWith("The timeout did not");
        ReasonOf(During(Incident), Requested(Request() with { ValidForMs = 600_000 }), Approved(Ann))
            .ShouldStartWith("The request timed out while it was on hold.");

        static string? ReasonOf(params PastStep[] steps) => TimeOut(Given(steps)).Decision().Decision.Reason;
    }
}
