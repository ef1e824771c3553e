using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Voting;

public sealed class NeededVoterTests
{
    private static readonly Stage Lawyers = StageOf(OneOf(Legal));

    [Fact]
    public void Voter_is_needed_later_only_if_nobody_can_take_their_place()
    {
        IsAnnNeededBy(StageOf(TwoOf(Ann.Self, Bob.Self), OneOf(Security))).ShouldBeTrue();
        IsAnnNeededBy(StageOf(OneOf(Ann.Self, Bob.Self))).ShouldBeFalse();
        IsAnnNeededBy(StageOf(OneOf(Ann.Self)) with { ShareVotes = true }).ShouldBeFalse();

        static bool IsAnnNeededBy(Stage later) =>
            Reachability.IsNeededLater(Given(Requested(Request(stages: [Lawyers, later]))).Open(), Ann.Self.Text);
    }

    [Fact]
    public void Members_of_a_group_fill_all_rules_that_name_it() =>
        ShortageOf(Given(Requested(Request(stages: [Lawyers, Lawyers]))), Ann.In(Legal), Bob.In(Legal)).ShouldBeNull();

    [Fact]
    public void Member_of_only_a_later_stage_can_still_vote() =>
        KnownVoters.CanStillVote(Given(Requested(Request(stages: [Lawyers, StageOf(OneOf(Security))]))).Open(), Ann.In(Security))
            .ShouldBeTrue();

    [Fact]
    public void Shortage_names_reset_accounts_and_escalation_targets_but_not_those_who_can_vote()
    {
        var request = Request(quorum: 3, escalation: [Level(5, Dora.Self)]) with { ExcludesResetAccounts = true };

        ShortageOf(Given(Requested(request), Approved(Carl)), Ann.ResetAt(Start), Bob.Identified())!.Unavailable
            .ShouldBe([new UnavailableVoter(Ann.Self, Unavailability.Reset), new UnavailableVoter(Dora.Self, Unavailability.NoAccount)]);
    }

    [Fact]
    public void Delegate_cannot_serve_a_stage_for_someone_else_and_a_sharing_stage_in_person()
    {
        var request = Request(stages: [Lawyers, StageOf(OneOf(Security)) with { ShareVotes = true }]);
        var delegated = Given(Requested(request), DelegatedTo(Ann.In(Legal), Bob));

        ShortageOf(delegated, Bob.In(Security))!.Missing.ShouldBe(1);
        ShortageOf(delegated, Bob.In(Security, Legal)).ShouldBeNull();
    }

    [Fact]
    public void Delegate_counts_once_with_the_delegated_right_or_for_each_own_rule()
    {
        var stage = StageOf(OneOf(Legal), OneOf(Security), OneOf(Bob.Self, Carl.Self)) with { ShareVotes = true };
        PastStep[] delegated = [Requested(Request(stages: [stage])), DelegatedTo(Ann.In(Legal), Bob)];

        ApprovalsAfter(Approved(Bob)).ShouldBe(1);
        ApprovalsAfter(Approved(Bob), Approved(Carl)).ShouldBe(2);
        ApprovalsAfter(Approved(Bob.In(Security))).ShouldBe(2);

        int ApprovalsAfter(params PastStep[] votes) => QuorumProgress.Of(Given([.. delegated, .. votes]).Open()).Approved;
    }

    [Fact]
    public void Delegation_that_adds_no_rule_leaves_the_vote_shared()
    {
        var first = StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Legal));
        var request = Request(stages: [first, StageOf(OneOf(Security)) with { ShareVotes = true }]);

        Given(Requested(request), DelegatedTo(Ann, Bob), Approved(Bob.In(Security)))
            .When(Approve(Carl.In(Legal))).Then(VoteCast(Carl), StageOpened(1), Decided(Outcome.Approved));
    }

    private static VoterShortage? ShortageOf(Scenario scenario, params Caller[] people)
    {
        var complete = Eligibility.Named(scenario.Open()).Concat(people.Select(person => person.Self)).ToHashSet();
        return Reachability.ShortageOf(scenario.Open(), new KnownVoters(people, complete, HasEveryApprover: true));
    }
}
