using Approvals.Domain.Principals;
using Approvals.Domain.Stages;

namespace Approvals.Domain.Tests.Delegations;

public sealed class DelegationTests
{
    private static readonly PastStep OneOfThree = Requested(Request(quorum: 1, from: [Ann.Self, Bob.Self, Carl.Self]));

    private static readonly PastStep TwoOfSecurity = Requested(Request(quorum: 2, from: [Security]));

    /// <summary>Only Carl can complete the second stage. In the first one Dora can vote in his place.</summary>
    private static readonly PastStep CarlAlsoDecidesLater =
        Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Carl.Self, Dora.Self)), StageOf(OneOf(Carl.Self))]));

    /// <summary>Dora joins by an escalation after a quarter of an hour.</summary>
    private static readonly PastStep DoraJoins =
        Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self)), StageOf(OneOf(Ann.Self, Carl.Self))], escalation: [Level(15, Dora.Self)]));

    [Fact]
    public void Delegate_votes_on_behalf_of_the_delegator() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora)).When(Approve(Dora)).Then(VoteCast(Dora, onBehalfOf: Ann), Decided(Outcome.Approved));

    [Fact]
    public void Delegate_with_an_own_voting_right_does_not_vote_on_behalf_of_the_delegator() =>
        Given(OneOfThree, DelegatedTo(Ann, Bob)).When(Approve(Bob)).Then(VoteCast(Bob), Decided(Outcome.Approved))
            .ThenState(approval => approval.Votes.Single().Delegators.ShouldBe([Ann.Self]));

    [Fact]
    public void Delegator_may_not_vote_before_the_revocation() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora)).When(Approve(Ann)).ThenRefused(RefusalCode.NotAnApprover);

    [Fact]
    public void Delegator_may_vote_after_the_revocation() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora), RevokedDelegation(Ann)).When(Approve(Ann)).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Fact]
    public void Delegate_may_read_but_not_vote_after_the_revocation() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora), RevokedDelegation(Ann)).When(Approve(Dora)).ThenRefused(RefusalCode.NotAnApprover);

    [Fact]
    public void Own_and_delegated_voting_rights_are_one_vote() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Bob)).When(Approve(Bob.In(Security))).Then(VoteCast(Bob));

    [Fact]
    public void Several_delegated_voting_rights_are_one_vote() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Dora), DelegatedTo(Bob.In(Security), Dora)).When(Approve(Dora)).Then(VoteCast(Dora, onBehalfOf: Ann))
            .ThenState(approval => approval.Votes.Single().Delegators.ShouldBe([Ann.Self, Bob.Self]));

    [Fact]
    public void All_delegators_but_one_can_revoke_after_the_vote() =>
        Given(
            Requested(Request(stages: [StageOf(TwoOf(Security), OneOf(Legal))])),
            DelegatedTo(Ann.In(Security), Dora), DelegatedTo(Bob.In(Security), Dora), Approved(Dora))
            .When(RevokeDelegation(Ann.In(Security))).Then(DelegationRevoked(Ann))
            .ThenState(approval => approval.Votes.Single().OnBehalfOf.ShouldBe(Bob.Self))
            .When(RevokeDelegation(Bob.In(Security))).ThenRefused(RefusalCode.AlreadyVoted)
            .When(Approve(Ann.In(Security))).Then(VoteCast(Ann));

    [Fact]
    public void Vote_with_an_own_voting_right_is_on_behalf_of_nobody_after_one_of_two_delegators_revokes() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Bob), DelegatedTo(Carl.In(Security), Bob), Approved(Bob.In(Security)))
            .When(RevokeDelegation(Ann.In(Security))).Then(DelegationRevoked(Ann))
            .ThenState(approval => approval.Votes.Single().OnBehalfOf.ShouldBeNull());

    [Fact]
    public void All_delegators_but_one_can_revoke_after_the_stage() =>
        Given(
            Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self)), StageOf(OneOf(Ann.Self, Carl.Self))])),
            DelegatedTo(Ann, Dora), DelegatedTo(Bob, Dora))
            .When(Approve(Dora)).Then(VoteCast(Dora, onBehalfOf: Ann), StageOpened(1))
            .When(RevokeDelegation(Ann)).Then(DelegationRevoked(Ann))
            .When(RevokeDelegation(Bob)).ThenRefused(RefusalCode.AlreadyVoted)
            .When(Approve(Ann)).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Fact]
    public void Delegation_stays_after_a_vote_that_does_not_need_it_until_the_delegator_revokes_it() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Security)), StageOf(OneOf(Security))])), DelegatedTo(Ann.In(Security), Bob))
            .When(Approve(Bob.In(Security))).Then(VoteCast(Bob), StageOpened(1))
            .When(Approve(Ann.In(Security))).ThenRefused(RefusalCode.NotAnApprover)
            .When(RevokeDelegation(Ann.In(Security))).Then(DelegationRevoked(Ann))
            .When(Approve(Ann.In(Security))).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Fact]
    public void Delegate_for_two_stages_uses_only_the_voting_right_of_the_open_one() =>
        Given(
            Requested(Request(stages: [StageOf(OneOf(Security)), StageOf(OneOf(Legal))])),
            DelegatedTo(Ann.In(Security), Dora), DelegatedTo(Bob.In(Legal), Dora), Approved(Dora))
            .When(RevokeDelegation(Bob.In(Legal))).Then(DelegationRevoked(Bob))
            .When(Approve(Bob.In(Legal))).Then(VoteCast(Bob), Decided(Outcome.Approved));

    [Fact]
    public void Vote_counts_for_the_rule_of_the_delegator_once_another_vote_fills_the_own_one() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Security), OneOf(Legal))])), DelegatedTo(Ann.In(Legal), Bob), Approved(Bob.In(Security)))
            .When(Approve(Carl.In(Security))).Then(VoteCast(Carl), Decided(Outcome.Approved));

    [Fact]
    public void Delegator_cannot_revoke_if_a_closed_stage_needs_the_voting_right() =>
        Given(
            Requested(Request(stages: [StageOf(OneOf(Security), OneOf(Legal)), StageOf(OneOf())])), Approved(Bob.In(Security)), DelegatedTo(Ann.In(Legal), Dora))
            .When(Approve(Dora.In(Security))).Then(VoteCast(Dora), StageOpened(1))
            .When(RevokeDelegation(Ann.In(Legal))).ThenRefused(RefusalCode.AlreadyVoted);

    [Fact]
    public void Delegator_can_revoke_if_the_closed_stage_needs_another_voting_right() =>
        Given(
            Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Carl.Self, Dora.Self)), StageOf(OneOf())])),
            Approved(Bob), DelegatedTo(Ann, Person("eve")), DelegatedTo(Carl, Person("eve")))
            .When(Approve(Person("eve"))).Then(VoteCast(Person("eve"), onBehalfOf: Ann), StageOpened(1))
            .When(RevokeDelegation(Carl)).ThenRefused(RefusalCode.AlreadyVoted)
            .When(RevokeDelegation(Ann)).Then(DelegationRevoked(Ann))
            .ThenState(approval => approval.Votes[^1].OnBehalfOf.ShouldBe(Carl.Self));

    [Fact]
    public void Delegator_can_revoke_after_a_rejection_that_counts_without_the_voting_right() =>
        Given(
            Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Carl.Self, Dora.Self)), StageOf(OneOf())], rejections: 2)),
            Approved(Bob), DelegatedTo(Carl, Ann))
            .When(Reject(Ann)).Then(VoteCast(Ann))
            .When(RevokeDelegation(Carl)).Then(DelegationRevoked(Carl));

    [Fact]
    public void Delegator_who_joins_by_an_escalation_can_revoke_and_vote() =>
        Given(
            Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self)), StageOf(OneOf(Carl.Self)), StageOf(OneOf(Dora.Self))], escalation: [Level(15, Ann.Self)])),
            DelegatedTo(Ann, Carl), Approved(Bob))
            .When(Approve(Carl)).Then(VoteCast(Carl), StageOpened(2))
            .When(Minutes(15)).When(RevokeDelegation(Ann)).Then(Escalated(1, EscalationTrigger.Schedule), DelegationRevoked(Ann))
            .When(Approve(Ann)).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Fact]
    public void Delegator_can_revoke_if_the_delegate_joined_by_an_escalation_before_the_vote() =>
        Given(DoraJoins, DelegatedTo(Ann, Dora), Minutes(15))
            .When(Approve(Dora)).Then(Escalated(1, EscalationTrigger.Schedule), VoteCast(Dora), StageOpened(1))
            .When(RevokeDelegation(Ann)).Then(DelegationRevoked(Ann))
            .When(Approve(Ann)).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Fact]
    public void Delegator_cannot_revoke_if_the_delegate_joins_by_an_escalation_after_the_stage() =>
        Given(DoraJoins, DelegatedTo(Ann, Dora))
            .When(Approve(Dora)).Then(VoteCast(Dora, onBehalfOf: Ann), StageOpened(1))
            .When(Minutes(15)).When(RevokeDelegation(Ann)).ThenRefused(RefusalCode.AlreadyVoted, Escalated(1, EscalationTrigger.Schedule));

    [Fact]
    public void Delegator_cannot_revoke_if_a_delegate_with_an_own_voting_right_joins_by_an_escalation_after_the_stage() =>
        Given(
            Requested(Request(stages: [StageOf(OneOf(Security), OneOf(Legal)), StageOf(OneOf())], escalation: [Level(15, Dora.Self)])),
            Approved(Bob.In(Security)), DelegatedTo(Ann.In(Legal), Dora))
            .When(Approve(Dora.In(Security))).Then(VoteCast(Dora), StageOpened(1))
            .When(Minutes(15)).When(RevokeDelegation(Ann.In(Legal))).ThenRefused(RefusalCode.AlreadyVoted, Escalated(1, EscalationTrigger.Schedule));

    [Fact]
    public void Approval_does_not_give_back_a_voting_right_of_a_closed_stage_whose_voter_joins_by_an_escalation_after_it() =>
        Given(
            Requested(Request(
                stages: [StageOf(OneOf(Ann.Self, Bob.Self)), StageOf(OneOf(Carl.Self, Person("eve").Self)), StageOf(OneOf(Ann.Self, Carl.Self))],
                escalation: [Level(15, Dora.Self)])),
            DelegatedTo(Ann, Dora), Approved(Dora), Minutes(15))
            .When(Approve(Carl))
            .Then(Escalated(1, EscalationTrigger.Schedule), VoteCast(Carl), StageOpened(2), Decided(Outcome.Rejected, Cause.Unreachable));

    [Fact]
    public void Approval_gives_back_the_delegated_voting_right_that_a_later_stage_needs() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Security)), StageOf(OneOf(Ann.Self))])), DelegatedTo(Ann, Bob))
            .When(Approve(Bob.In(Security))).Then(VoteCast(Bob), DelegationEnded(Ann), StageOpened(1));

    [Fact]
    public void Approval_in_a_stage_open_to_anyone_gives_back_the_delegated_voting_right_that_a_later_stage_needs() =>
        Given(Requested(Request(stages: [StageOf(OneOf()), StageOf(OneOf(Ann.Self))])), DelegatedTo(Ann, Dora))
            .When(Approve(Dora)).Then(VoteCast(Dora), DelegationEnded(Ann), StageOpened(1));

    [Fact]
    public void Approval_gives_back_a_voting_right_that_an_earlier_vote_did_not_need() =>
        Given(Requested(Request(stages: [StageOf(TwoOf(Security)), StageOf(OneOf(Ann.Self, Carl.Self))])), DelegatedTo(Ann, Bob))
            .When(Approve(Bob.In(Security))).Then(VoteCast(Bob))
            .When(Approve(Carl.In(Security))).Then(VoteCast(Carl), DelegationEnded(Ann), StageOpened(1))
            .When(Approve(Ann)).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Fact]
    public void Approval_with_two_delegated_voting_rights_gives_back_the_one_that_a_later_stage_needs() =>
        Given(
            Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self, Dora.Self)), StageOf(OneOf(Bob.Self))])), DelegatedTo(Ann, Carl), DelegatedTo(Bob, Carl))
            .When(Approve(Carl)).Then(VoteCast(Carl, onBehalfOf: Ann), DelegationEnded(Bob), StageOpened(1));

    [Fact]
    public void Approval_gives_back_a_voting_right_for_another_rule_if_a_later_stage_needs_it() =>
        Given(CarlAlsoDecidesLater, DelegatedTo(Carl, Ann))
            .When(Approve(Ann)).Then(VoteCast(Ann), DelegationEnded(Carl))
            .When(Approve(Dora)).Then(VoteCast(Dora), StageOpened(1))
            .When(Approve(Carl)).Then(VoteCast(Carl), Decided(Outcome.Approved));

    [Fact]
    public void Approval_gives_back_a_voting_right_that_a_later_stage_needs_more_than_the_open_one() =>
        Given(CarlAlsoDecidesLater, Approved(Bob), DelegatedTo(Carl, Ann)).When(Approve(Ann)).Then(VoteCast(Ann), DelegationEnded(Carl));

    [Fact]
    public void Approval_gives_back_each_voting_right_that_is_missing_and_no_other()
    {
        // The second stage needs Ann. Without her right Bob's vote does not fill her place in the first stage, so that needs Carl, whose right lies with Eve.
        // Fay's right is not missing, so her delegation stays.
        var (eve, fay) = (Person("eve"), Person("fay"));
        Given(
            Requested(Request(stages: [StageOf(OneOf(Bob.Self, Dora.Self, fay.Self), OneOf(Ann.Self, Carl.Self), OneOf(eve.Self)), StageOf(OneOf(Ann.Self, Dora.Self))])),
            DelegatedTo(Ann, Bob), DelegatedTo(Carl, eve), DelegatedTo(fay, Person("gil")), Approved(Bob), Approved(eve))
            .When(Approve(Dora)).Then(VoteCast(Dora), DelegationEnded(Ann), DelegationEnded(Carl))
            .When(Approve(Carl)).Then(VoteCast(Carl), StageOpened(1))
            .When(Approve(Ann)).Then(VoteCast(Ann), Decided(Outcome.Approved));
    }

    [Fact]
    public void Approval_gives_back_a_voting_right_without_which_an_escalation_could_not_help() =>
        Given(
            Requested(Request(
                stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Carl.Self, Dora.Self)), StageOf(OneOf(Ann.Self))], escalation: [Level(15, Carl.Self)])),
            Approved(Bob), DelegatedTo(Carl, Ann))
            .When(Approve(Ann)).Then(VoteCast(Ann), DelegationEnded(Carl), Escalated(1, EscalationTrigger.Unreachable))
            .When(Approve(Dora)).Then(VoteCast(Dora), StageOpened(1))
            .When(Approve(Carl)).Then(VoteCast(Carl), Decided(Outcome.Approved));

    [Fact]
    public void Approval_gives_no_voting_right_back_if_an_escalation_helps() =>
        Given(
            Requested(Request(
                stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Carl.Self, Dora.Self)), StageOf(OneOf(Carl.Self))], escalation: [Level(15, Person("eve").Self)])),
            Approved(Bob), DelegatedTo(Carl, Ann))
            .When(Approve(Ann)).Then(VoteCast(Ann), StageOpened(1), Escalated(1, EscalationTrigger.Unreachable));

    [Fact]
    public void Approval_causes_no_escalation_if_the_delegated_voting_right_fills_a_place() =>
        Given(
            Requested(Request(
                stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Carl.Self, Dora.Self)), StageOf(OneOf(Carl.Self, Dora.Self))],
                escalation: [Level(15, Person("eve").Self)])),
            DelegatedTo(Carl, Bob))
            .When(Approve(Bob)).Then(VoteCast(Bob));

    [Fact]
    public void Rejection_gives_no_voting_right_back() =>
        Given(Requested(quorum: 2, rejections: 2), DelegatedTo(Ann, Bob), Approved(Bob))
            .When(Reject(Carl)).Then(VoteCast(Carl), Decided(Outcome.Rejected, Cause.Unreachable));

    [Fact]
    public void Approval_by_a_person_whom_no_later_stage_names_never_makes_a_request_unreachable()
    {
        // Fay and Gil have only what others delegate to them. They do not vote where this could be a right that also the later stage needs.
        ShouldNeverBeRejected(
            Requested(Request(stages: [StageOf(TwoOf(Ann.Self, Bob.Self, Person("eve").Self)), StageOf(TwoOf(Carl.Self, Dora.Self))])),
            [Ann, Bob, Person("eve"), Person("fay"), Person("gil")]);
        ShouldNeverBeRejected(CarlAlsoDecidesLater, [Ann, Bob, Dora]);
    }

    /// <summary>
    /// An approval can take from a later stage only what somebody whom that stage names has delegated. So Carl delegates first: to Ann, who has a right of her own, or
    /// to Fay, who has none. After that, every approval is tried in every state to which two commands can lead.
    /// </summary>
    private static void ShouldNeverBeRejected(PastStep requested, Caller[] voters)
    {
        Caller[] delegators = [Ann, Bob, Carl, Dora, Person("fay")];
        Caller[] delegates = [.. delegators, Person("gil")];
        ApprovalCommand[] approvals = [.. voters.Select(voter => Approve(voter))];
        ApprovalCommand[] commands =
        [
            .. approvals,
            .. voters.Select(Retract),
            .. delegators.Select(RevokeDelegation),
            .. delegators.SelectMany(delegator => delegates.Select(to => DelegateTo(delegator, to))),
        ];
        List<Approval> states = [Given(requested, DelegatedTo(Carl, Ann)).Approval!, Given(requested, DelegatedTo(Carl, Person("fay"))).Approval!];
        foreach (var next in (ApprovalCommand[][])[commands, commands, approvals])
        {
            states = [.. states.SelectMany(state => next.Select(command => Decider.Decide(Id, state, command, Start).After!)).DistinctBy(StateOf)];
            states.Where(state => ApprovalView.StatusOf(state) == ApprovalStatus.Rejected).Select(StateOf).ShouldBeEmpty();
        }
    }

    /// <summary>All that the effect of later commands depends on.</summary>
    private static string StateOf(Approval approval) =>
        $"{ApprovalView.StatusOf(approval)}, stage {approval.Stage}; "
        + $"votes: {string.Join(", ", approval.Votes.Select(vote => $"{vote.By} [{string.Join(' ', vote.Delegators)}]"))}; "
        + $"delegations: {string.Join(", ", approval.Delegations.Where(delegation => delegation.IsActive).Select(delegation => $"{delegation.From} to {delegation.To}"))}";

    [Fact]
    public void Revocation_after_the_vote_of_the_delegate_is_refused() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Dora), Approved(Dora)).When(RevokeDelegation(Ann.In(Security))).ThenRefused(RefusalCode.AlreadyVoted);

    [Fact]
    public void Revocation_after_the_delegate_retracted_the_vote_is_accepted() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Dora), Approved(Dora), Retracted(Dora))
            .When(RevokeDelegation(Ann.In(Security))).Then(DelegationRevoked(Ann));

    [Fact]
    public void Delegation_after_the_own_vote_is_refused() =>
        Given(Requested(quorum: 2), Approved(Ann)).When(DelegateTo(Ann, Bob)).ThenRefused(RefusalCode.AlreadyVoted);

    [Fact]
    public void Last_delegate_of_a_chain_votes_on_behalf_of_the_first_delegator() =>
        Given(Requested(Request(from: [Ann.Self])), DelegatedTo(Ann, Bob), DelegatedTo(Bob, Dora))
            .When(Approve(Dora)).Then(VoteCast(Dora, onBehalfOf: Ann), Decided(Outcome.Approved));

    [Fact]
    public void Revocation_in_the_middle_of_a_chain_takes_only_the_own_voting_right_out_of_the_vote() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Bob), DelegatedTo(Bob.In(Security), Dora), Approved(Dora))
            .When(RevokeDelegation(Bob.In(Security))).Then(DelegationRevoked(Bob))
            .When(RevokeDelegation(Ann.In(Security))).ThenRefused(RefusalCode.AlreadyVoted);

    [Fact]
    public void Approval_gives_back_only_the_own_voting_right_of_a_person_in_the_middle_of_a_chain() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Ann.Self, Dora.Self)), StageOf(OneOf(Bob.Self))])), DelegatedTo(Ann, Bob), DelegatedTo(Bob, Carl))
            .When(Approve(Carl)).Then(VoteCast(Carl, onBehalfOf: Ann), DelegationEnded(Bob), StageOpened(1))
            .When(RevokeDelegation(Ann)).ThenRefused(RefusalCode.AlreadyVoted)
            .When(Approve(Bob)).Then(VoteCast(Bob), Decided(Outcome.Approved));

    [Fact]
    public void Voting_right_that_a_vote_has_used_is_free_for_the_next_person_in_the_chain_after_the_retraction() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Person("eve")), DelegatedTo(Person("eve"), Dora), Approved(Dora), RevokedDelegation(Person("eve")))
            .When(Approve(Person("eve"))).ThenRefused(RefusalCode.NotAnApprover)
            .When(Retract(Dora)).Then(VoteRetracted(Dora))
            .When(Approve(Person("eve"))).Then(VoteCast(Person("eve"), onBehalfOf: Ann));

    [Fact]
    public void Delegation_in_a_circle_that_a_retraction_would_close_is_refused() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Bob), DelegatedTo(Bob.In(Security), Dora), Approved(Dora), RevokedDelegation(Bob.In(Security)))
            .When(DelegateTo(Bob.In(Security), Ann)).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Revocation_in_the_middle_of_a_chain_returns_the_voting_right_that_came_through_it() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora), DelegatedTo(Dora, Person("eve")), RevokedDelegation(Dora))
            .When(Approve(Dora)).Then(VoteCast(Dora, onBehalfOf: Ann), Decided(Outcome.Approved));

    [Fact]
    public void Delegated_voting_right_can_be_delegated_again() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora)).When(DelegateTo(Dora, Bob)).Then(Delegated(Dora, Bob));

    [Fact]
    public void Delegation_in_a_circle_of_two_is_refused() =>
        Given(OneOfThree, DelegatedTo(Ann, Bob)).When(DelegateTo(Bob, Ann)).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegation_in_a_circle_of_three_is_refused() =>
        Given(OneOfThree, DelegatedTo(Ann, Bob), DelegatedTo(Bob, Carl)).When(DelegateTo(Carl, Ann)).ThenRefused(RefusalCode.DelegationRefused);

    /// <summary>Bob delegated to an address of which nobody knew yet that it is Ann's. The approval calls her by the name of her first delegation.</summary>
    [Fact]
    public void Delegation_that_leads_back_to_another_name_of_the_delegator_is_refused()
    {
        var address = Person("ann@example.com");
        var both = new Person(Guid.Parse("0199a0b0-0000-7000-8000-00000000000a"), [new HeldName(Ann.Self, HeldName.Always), new HeldName(address.Self, HeldName.Always)]);
        Given(OneOfThree, DelegatedTo(Ann, Carl), RevokedDelegation(Ann), DelegatedTo(Bob, address))
            .When(DelegateTo(Ann with { Person = both }, Bob)).ThenRefused(RefusalCode.DelegationRefused);
    }

    [Fact]
    public void Delegation_to_oneself_is_refused() => Given(OneOfThree).When(DelegateTo(Ann, Ann)).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegation_to_a_group_is_refused() => Given(OneOfThree).When(DelegateTo(Ann, Security)).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegation_to_a_service_is_refused() =>
        Given(OneOfThree).When(DelegateTo(Ann, Principal.Service("bot"))).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegation_to_the_requester_is_refused() => Given(OneOfThree).When(DelegateTo(Ann, Rita)).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegation_to_the_requester_is_accepted_if_self_approval_is_allowed() =>
        Given(Requested(Request() with { AllowSelfApproval = true })).When(DelegateTo(Ann, Rita)).Then(Delegated(Ann, Rita));

    [Fact]
    public void Delegation_by_the_requester_is_refused() =>
        Given(Requested(Request(from: [Ann.Self, Rita.Self]))).When(DelegateTo(Rita, Bob)).ThenRefused(RefusalCode.SelfApproval);

    [Fact]
    public void Delegation_that_leaves_too_few_voters_is_refused() =>
        Given(Requested(quorum: 3)).When(DelegateTo(Ann, Bob)).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegation_to_a_new_voter_is_accepted_if_every_vote_is_needed() => Given(Requested(quorum: 3)).When(DelegateTo(Ann, Dora)).Then(Delegated(Ann, Dora));

    [Fact]
    public void Delegation_to_a_person_who_has_voted_is_refused_if_the_vote_is_needed() =>
        Given(Requested(quorum: 3), Approved(Bob)).When(DelegateTo(Ann, Bob)).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegation_by_a_group_member_to_a_person_who_has_voted_is_accepted() =>
        Given(TwoOfSecurity, Approved(Bob.In(Security))).When(DelegateTo(Ann.In(Security), Bob)).Then(Delegated(Ann, Bob));

    [Fact]
    public void Repeated_delegation_changes_nothing() => Given(OneOfThree, DelegatedTo(Ann, Dora)).When(DelegateTo(Ann, Dora)).ThenUnchanged();

    [Fact]
    public void Repeated_delegation_after_leaving_the_group_is_not_found() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Dora)).When(DelegateTo(Ann, Dora)).ThenRefused(RefusalCode.NotFound);

    [Fact]
    public void Repeated_delegation_by_an_auditor_after_leaving_the_group_changes_nothing() =>
        Given(TwoOfSecurity, DelegatedTo(Ann.In(Security), Dora)).When(DelegateTo(Ann.As(Roles.Approver | Roles.Auditor), Dora)).ThenUnchanged();

    [Fact]
    public void Repeated_delegation_after_the_decision_changes_nothing() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora), Approved(Bob)).When(DelegateTo(Ann, Dora) with { IfMatch = [1] }).ThenUnchanged();

    [Fact]
    public void Delegation_to_another_delegate_needs_a_revocation_first() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora)).When(DelegateTo(Ann, Bob)).ThenRefused(RefusalCode.DelegationRefused);

    [Fact]
    public void Delegation_after_the_decision_is_refused() => Given(OneOfThree, Approved(Bob)).When(DelegateTo(Ann, Dora)).ThenRefused(RefusalCode.AlreadyDecided);

    [Fact]
    public void Delegation_with_a_stale_version_is_refused() =>
        Given(OneOfThree).When(DelegateTo(Ann, Dora) with { IfMatch = [7] }).ThenRefused(RefusalCode.VersionMismatch);

    [Fact]
    public void Delegation_by_a_user_who_may_not_read_the_approval_is_not_found() => Given(OneOfThree).When(DelegateTo(Dora, Bob)).ThenRefused(RefusalCode.NotFound);

    [Fact]
    public void Delegation_without_a_voting_right_is_refused() =>
        Given(OneOfThree).When(DelegateTo(Dora.As(Roles.Approver | Roles.Auditor), Bob)).ThenRefused(RefusalCode.NotAnApprover);

    [Fact]
    public void Delegation_without_the_role_approver_is_forbidden() => Given(OneOfThree).When(DelegateTo(Operator, Bob)).ThenRefused(RefusalCode.Forbidden);

    [Fact]
    public void Second_revocation_changes_nothing() => Given(OneOfThree, DelegatedTo(Ann, Dora), RevokedDelegation(Ann)).When(RevokeDelegation(Ann)).ThenUnchanged();

    [Fact]
    public void Revocation_without_a_delegation_changes_nothing() => Given(OneOfThree).When(RevokeDelegation(Ann)).ThenUnchanged();

    [Fact]
    public void Second_revocation_after_the_decision_changes_nothing() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora), RevokedDelegation(Ann), Approved(Bob)).When(RevokeDelegation(Ann)).ThenUnchanged();

    [Fact]
    public void Revocation_without_a_delegation_after_the_decision_is_refused() => Given(OneOfThree, Approved(Bob)).When(RevokeDelegation(Ann)).ThenRefused(RefusalCode.AlreadyDecided);

    [Fact]
    public void Revocation_after_the_decision_is_refused() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora), Approved(Bob)).When(RevokeDelegation(Ann)).ThenRefused(RefusalCode.AlreadyDecided);

    [Fact]
    public void Revocation_with_a_stale_version_is_refused() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora)).When(RevokeDelegation(Ann) with { IfMatch = [1] }).ThenRefused(RefusalCode.VersionMismatch);

    [Fact]
    public void Revocation_without_the_role_approver_is_forbidden() => Given(OneOfThree).When(RevokeDelegation(Operator)).ThenRefused(RefusalCode.Forbidden);

    [Fact]
    public void Revocation_by_a_user_who_may_not_read_the_approval_is_not_found() => Given(OneOfThree).When(RevokeDelegation(Dora)).ThenRefused(RefusalCode.NotFound);

    [Fact]
    public void Delegation_repeated_after_a_revocation_can_be_revoked() =>
        Given(OneOfThree, DelegatedTo(Ann, Dora), RevokedDelegation(Ann), DelegatedTo(Ann, Dora)).When(RevokeDelegation(Ann)).Then(DelegationRevoked(Ann))
            .ThenState(approval => approval.Delegations.ShouldAllBe(delegation => !delegation.IsActive));
}
