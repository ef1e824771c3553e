using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Voting;

public sealed class AlternativeQuorumTests
{
    [Fact]
    public void Progress_shows_the_alternative_that_lacks_the_fewest_votes_and_then_has_the_most()
    {
        var scenario = Given(Requested(Request(stages: [Either(OneOf(Security), new Rule([Legal], 3))])), Approved(Ann.In(Legal)));

        ProgressOf(scenario).ShouldBe((0, 1));
        QuorumProgress.Of(scenario.Open()).WaitingOn.ShouldBe([Security, Legal]);
        NeedsOf(scenario).ShouldBe([(Security, 0, 1), (Legal, 1, 2)]);
        ProgressOf(scenario.When(Approved(Bob.In(Legal)))).ShouldBe((2, 3));
        ProgressOf(scenario.When(Cancelled())).ShouldBe((2, 3));
    }

    [Fact]
    public void View_of_an_approved_request_shows_the_alternative_that_was_met()
    {
        var request = Request(stages: [Either(OneOf(Security), TwoOf(Legal))]);
        var scenario = Given(Requested(request), Approved(Ann.In(Legal)));
        QuorumProgress.IsStageComplete(scenario.Open()).ShouldBeFalse();

        var approved = scenario.When(Approved(Bob.In(Legal))).Decision();

        QuorumProgress.IsStageComplete(approved).ShouldBeTrue();
        var progress = ApprovalView.Of(approved, approved.UpdatedAt).Progress;
        (progress.Approved, progress.Required, progress.WaitingOn.Count).ShouldBe((2, 2, 0));
    }

    [Fact]
    public void Alternative_that_cannot_be_met_is_no_longer_awaited()
    {
        var request = Request(stages: [Either(TwoOf(Ann.Self, Bob.Self), new Rule([Legal], 3))], rejections: 2);

        var scenario = Given(Requested(request), Rejected(Ann));

        ProgressOf(scenario).ShouldBe((0, 3));
        NeedsOf(scenario).ShouldBe([(Legal, 0, 3)]);
    }

    [Fact]
    public void Stage_that_shares_votes_needs_only_its_unmet_rules()
    {
        var scenario = Given(Requested(Request(stages: [Shared(OneOf(Legal), TwoOf(Security))])), Approved(Ann.In(Legal, Security)));

        NeedsOf(scenario).ShouldBe([(Security, 1, 1)]);
        QuorumProgress.Of(scenario.Open()).WaitingOn.ShouldBe([Security]);
        QuorumProgress.Of(Given(Requested()).Open()).Needs.ShouldBeNull();
    }

    [Fact]
    public void Escalation_does_not_let_an_approver_of_one_alternative_complete_an_easier_one()
    {
        var request = Request(stages: [Either(OneOf(Ann.Self), TwoOf(Bob.Self, Carl.Self))], escalation: [Level(5, Bob.Self, Dora.Self)]);

        Given(Requested(request), Minutes(5), Done(RunDueTimers()))
            .ThenState(approval => approval.JoinedIn(approval.OpenStage).ShouldBe([Dora.Self]))
            .When(Approve(Bob)).Then(VoteCast(Bob))
            .When(Approve(Carl)).Then(VoteCast(Carl), Decided(Outcome.Approved));
        Given(Requested(request), Minutes(5), Approved(Dora)).Decision().Decision.Outcome.ShouldBe(Outcome.Approved);
    }

    [Fact]
    public void Escalation_target_fills_only_one_further_rule_of_a_stage_that_shares_votes()
    {
        var request = Request(stages: [Shared(OneOf(Ann.Self), OneOf(Bob.Self), OneOf(Carl.Self))], escalation: [Level(5, Ann.Self)]);

        var scenario = Given(Requested(request), Minutes(5), Approved(Ann));

        ProgressOf(scenario).ShouldBe((2, 3));
        QuorumProgress.Of(scenario.Open()).WaitingOn.ShouldBe([Bob.Self, Carl.Self]);
    }

    [Fact]
    public void Stages_are_reachable_if_one_combination_of_alternatives_has_enough_people()
    {
        var either = Either(OneOf(Ann.Self), OneOf(Bob.Self));

        IsReachable(either, StageOf(OneOf(Ann.Self))).ShouldBeTrue();
        IsReachable(either, StageOf(OneOf(Bob.Self))).ShouldBeTrue();
        IsReachable(either, either).ShouldBeTrue();
        IsReachable(either, either, either).ShouldBeFalse();
        IsReachable(Either(TwoOf(Ann.Self), OneOf(Bob.Self))).ShouldBeTrue();
        IsReachable(Either(TwoOf(Ann.Self), TwoOf(Bob.Self))).ShouldBeFalse();
        IsReachable(Either(TwoOf(Ann.Self), OneOf(Legal))).ShouldBeTrue();
    }

    [Fact]
    public void Vote_is_shared_only_with_a_later_stage_that_allows_it()
    {
        var ann = OneOf(Ann.Self);

        IsReachable(StageOf(ann), Shared(ann, ann)).ShouldBeTrue();
        IsReachable(StageOf(ann), Shared(ann), StageOf(OneOf(Bob.Self))).ShouldBeTrue();
        IsReachable(Shared(ann), StageOf(ann)).ShouldBeFalse();
        IsReachable(StageOf(ann), Shared(TwoOf(Bob.Self))).ShouldBeFalse();
    }

    [Fact]
    public void Missing_voters_are_counted_in_the_best_combination()
    {
        var known = new KnownVoters([Ann.In(Legal, Security)], new HashSet<Principal> { Legal, Security }, HasEveryApprover: true);
        var either = Either(TwoOf(Legal), new Rule([Security], 4));

        Reachability.MissingVoters(Request(stages: [either]), known).ShouldBe(1);
        Reachability.MissingVoters(Request(stages: [either, either]), known).ShouldBe(3);
    }

    private static Stage Either(Rule one, Rule other) => StageOf().WithSets([[one], [other]]);

    private static Stage Shared(params Rule[] rules) => StageOf(rules) with { ShareVotes = true };

    private static bool IsReachable(params Stage[] stages) => Reachability.IsReachable(Request(stages: stages));

    private static (int Approved, int Required) ProgressOf(Scenario scenario)
    {
        var progress = QuorumProgress.Of(scenario.Approval!);
        return (progress.Approved, progress.Required);
    }

    private static IEnumerable<(Principal From, int Approved, int Missing)> NeedsOf(Scenario scenario) =>
        QuorumProgress.Of(scenario.Open()).Needs!.SelectMany(set => set).Select(rule => (rule.From.Single(), rule.Approved, rule.Missing));
}
