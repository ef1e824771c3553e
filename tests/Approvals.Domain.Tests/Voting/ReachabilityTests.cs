using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Stages;

namespace Approvals.Domain.Tests.Voting;

public sealed class ReachabilityTests
{
    [Fact]
    public void Approval_is_rejected_if_too_few_voters_are_left() =>
        Given(Requested(quorum: 3, rejections: 2)).When(Reject(Ann)).Then(VoteCast(Ann), Decided(Outcome.Rejected, Cause.Unreachable))
            .ThenState(approval => ((Approval.Decided)approval).Decision.By.ShouldBeEmpty());

    [Fact]
    public void Rejection_threshold_is_checked_before_the_number_of_voters() =>
        Given(Requested(quorum: 3)).When(Reject(Ann)).Then(VoteCast(Ann), Decided(Outcome.Rejected));

    [Fact]
    public void Escalation_happens_at_once_if_too_few_voters_are_left_and_keeps_the_deadline() =>
        Given(Requested(Request(quorum: 3, rejections: 2, escalation: [Level(15, Dora.Self)]))).When(Reject(Ann))
            .Then(VoteCast(Ann), Escalated(1, EscalationTrigger.Unreachable))
            .ThenState(approval => ((Approval.Pending)approval).Deadline.ShouldBe(Start.AddMinutes(60)));

    [Fact]
    public void Escalation_continues_until_there_are_enough_voters() =>
        Given(Requested(Request(quorum: 3, rejections: 2, escalation: [Level(15, Ann.Self), Level(20, Legal), Level(25, Security)]))).When(Reject(Ann))
            .Then(VoteCast(Ann), Escalated(1, EscalationTrigger.Unreachable), Escalated(2, EscalationTrigger.Unreachable));

    [Fact]
    public void Approval_is_rejected_if_no_escalation_level_brings_enough_voters() =>
        Given(Requested(Request(quorum: 3, rejections: 2, escalation: [Level(15, Bob.Self)]))).When(Reject(Ann))
            .Then(VoteCast(Ann), Escalated(1, EscalationTrigger.Unreachable), Decided(Outcome.Rejected, Cause.Unreachable));

    [Fact]
    public void Escalation_for_too_few_voters_decides_if_the_existing_votes_are_then_enough() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Security), OneOf(Carl.Self))], rejections: 2, escalation: [Level(null, Legal)])),
                Approved(Ann.In(Security)), Approved(Bob.In(Security, Legal)))
            .When(Reject(Carl)).Then(VoteCast(Carl), Escalated(1, EscalationTrigger.Unreachable), Decided(Outcome.Approved));

    [Fact]
    public void Group_always_has_enough_voters() =>
        Given(Requested(Request(quorum: 3, from: [Security], rejections: 3))).When(Reject(Ann.In(Security))).Then(VoteCast(Ann));

    [Fact]
    public void Group_that_joined_by_an_escalation_always_has_enough_voters() =>
        Given(Requested(Request(quorum: 3, rejections: 3, escalation: [Level(15, Legal)])))
            .When(Reject(Ann)).Then(VoteCast(Ann), Escalated(1, EscalationTrigger.Unreachable))
            .When(Reject(Bob)).Then(VoteCast(Bob));

    [Fact]
    public void Group_in_a_rule_with_users_always_has_enough_voters() =>
        Given(Requested(Request(quorum: 2, from: [Ann.Self, Security], rejections: 3))).When(Reject(Ann)).Then(VoteCast(Ann));

    [Fact]
    public void Rule_for_anyone_always_has_enough_voters() =>
        Given(Requested(Request(quorum: 2, from: [], rejections: 3))).When(Reject(Ann)).Then(VoteCast(Ann));

    [Fact]
    public void Later_stages_are_checked_too() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self)), StageOf(OneOf(Bob.Self))], rejections: 2))).When(Reject(Ann))
            .Then(VoteCast(Ann), Decided(Outcome.Rejected, Cause.Unreachable));

    [Fact]
    public void Voter_of_an_earlier_stage_does_not_count_for_a_later_stage() =>
        Given(Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self)), StageOf(OneOf(Ann.Self))], rejections: 2))).When(Approve(Ann))
            .Then(VoteCast(Ann), StageOpened(1), Decided(Outcome.Rejected, Cause.Unreachable));

    [Fact]
    public void Delegate_counts_in_place_of_the_delegator() =>
        Given(Requested(quorum: 3, rejections: 2), DelegatedTo(Ann, Dora), Approved(Dora), Approved(Bob)).When(Approve(Carl))
            .Then(VoteCast(Carl), Decided(Outcome.Approved));

    [Fact]
    public void Rejection_by_a_delegate_also_uses_the_vote_of_the_delegator() =>
        Given(Requested(quorum: 3, rejections: 2), DelegatedTo(Ann, Dora)).When(Reject(Dora))
            .Then(VoteCast(Dora, onBehalfOf: Ann), Decided(Outcome.Rejected, Cause.Unreachable));

    [Fact]
    public void Voter_who_retracted_counts_again() =>
        Given(Requested(quorum: 2, rejections: 3), Rejected(Ann), Retracted(Ann)).When(Reject(Bob)).Then(VoteCast(Bob));

    [Theory]
    [InlineData(3, true)]
    [InlineData(4, false)]
    public void Quorum_above_the_number_of_approvers_is_not_reachable(int quorum, bool reachable) =>
        Reachability.IsReachable(Request(quorum)).ShouldBe(reachable);

    [Fact]
    public void Requester_counts_only_if_self_approval_is_allowed()
    {
        var request = Request(quorum: 2, from: [Ann.Self, Rita.Self]);
        Reachability.IsReachable(request).ShouldBeFalse();
        Reachability.IsReachable(request with { AllowSelfApproval = true }).ShouldBeTrue();
    }

    [Fact]
    public void Requester_as_an_escalation_target_does_not_count() =>
        Given(Requested(Request(quorum: 3, rejections: 2, escalation: [Level(null, Rita.Self)]))).When(Reject(Ann))
            .Then(VoteCast(Ann), Escalated(1, EscalationTrigger.Unreachable), Decided(Outcome.Rejected, Cause.Unreachable));

    [Fact]
    public void Person_counts_for_one_stage_only() =>
        Reachability.IsReachable(Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Ann.Self))])).ShouldBeFalse();

    [Fact]
    public void Person_counts_for_one_rule_only()
    {
        Reachability.IsReachable(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Ann.Self))])).ShouldBeTrue();
        Reachability.IsReachable(Request(stages: [StageOf(TwoOf(Ann.Self, Bob.Self), OneOf(Ann.Self))])).ShouldBeFalse();
    }

    [Fact]
    public void Rules_with_a_group_or_for_anyone_are_always_reachable() =>
        Reachability.IsReachable(Request(stages: [StageOf(new Rule([Security], 50), new Rule([], 70), new Rule([Ann.Self, Legal], 9))])).ShouldBeTrue();

    [Fact]
    public void Service_counts_as_one_voter() =>
        Reachability.IsReachable(Request(quorum: 2, from: [Principal.Service("bot")])).ShouldBeFalse();
}
