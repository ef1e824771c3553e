using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Policy;

public sealed class VisibilityTests
{
    private static bool MayRead(Caller caller, params PastStep[] before) => Visibility.MayRead(Given(before).Approval!, caller);

    private static readonly PastStep TwoStages = Requested(Request(
        stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Security))], escalation: [Level(15, Carl.Self)]) with
    { NotifyUsers = ["dora"] });

    [Fact]
    public void Auditors_and_operators_may_read_every_approval()
    {
        MayRead(Auditor, TwoStages).ShouldBeTrue();
        MayRead(Operator, TwoStages).ShouldBeTrue();
    }

    [Fact]
    public void Requester_may_read_without_any_role() => MayRead(Rita.As(Roles.None), TwoStages).ShouldBeTrue();

    [Fact]
    public void Another_requester_may_not_read() => MayRead(Stranger, TwoStages).ShouldBeFalse();

    [Fact]
    public void Approvers_of_every_stage_may_read()
    {
        MayRead(Ann, TwoStages).ShouldBeTrue();
        MayRead(Bob.In(Security), TwoStages).ShouldBeTrue();
        MayRead(Bob, TwoStages).ShouldBeFalse();
    }

    [Fact]
    public void Named_approver_without_the_role_approver_may_not_read() => MayRead(Ann.As(Roles.Requester), TwoStages).ShouldBeFalse();

    [Fact]
    public void Escalation_targets_may_read_only_after_the_escalation()
    {
        MayRead(Carl, TwoStages).ShouldBeFalse();
        MayRead(Carl, TwoStages, Minutes(15), Done(RunDueTimers())).ShouldBeTrue();
    }

    [Fact]
    public void Notified_users_may_read() => MayRead(Dora, TwoStages).ShouldBeTrue();

    [Fact]
    public void Delegate_may_read_after_the_revocation() =>
        MayRead(Bob, TwoStages, DelegatedTo(Ann, Bob), RevokedDelegation(Ann)).ShouldBeTrue();

    [Fact]
    public void Voter_may_read_after_leaving_the_group()
    {
        var request = Requested(Request(quorum: 2, from: [Security]));
        MayRead(Bob, request, Approved(Bob.In(Security))).ShouldBeTrue();
        MayRead(Bob, request, Approved(Bob.In(Security)), Retracted(Bob)).ShouldBeTrue();
        MayRead(Bob, request).ShouldBeFalse();
    }

    [Fact]
    public void Every_approver_may_read_if_anyone_may_vote()
    {
        var open = Requested(Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf())]));
        MayRead(Dora, open).ShouldBeTrue();
        MayRead(Stranger, open).ShouldBeFalse();
        MayRead(Dora, Requested(Request(stages: [StageOf(OneOf(Ann.Self), OneOf())]))).ShouldBeTrue("one rule for anyone among others is enough");
    }

    [Fact]
    public void Voter_who_retracted_may_read_after_another_person_votes_again()
    {
        var request = Requested(Request(quorum: 3, from: [Security]));
        MayRead(Bob, request, Approved(Ann.In(Security)), Approved(Bob.In(Security)), Retracted(Ann), Retracted(Bob), Approved(Ann.In(Security))).ShouldBeTrue();
    }

    [Fact]
    public void Quorum_progress_counts_the_open_stage_and_names_the_missing_voters()
    {
        var progress = QuorumProgress.Of(Given(Requested(Request(stages: [StageOf(TwoOf(Ann.Self, Bob.Self, Rita.Self), OneOf(Security))])), Approved(Ann)).Approval!);
        (progress.Approved, progress.Required, progress.IsComplete).ShouldBe((1, 3, false));
        progress.WaitingOn.ShouldBe([Bob.Self, Security]);
    }

    [Fact]
    public void Quorum_progress_names_nobody_for_a_completed_rule() =>
        QuorumProgress.Of(Given(Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Security))])), Approved(Ann)).Approval!)
            .WaitingOn.ShouldBe([Security]);

    [Fact]
    public void Quorum_progress_names_voters_of_a_completed_rule_whose_vote_frees_another_one() =>
        QuorumProgress.Of(Given(Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Ann.Self))])), Approved(Ann)).Approval!)
            .WaitingOn.ShouldBe([Bob.Self]);

    [Fact]
    public void Quorum_progress_names_the_delegate_and_the_escalation_targets() =>
        QuorumProgress.Of(Given(Requested(Request(quorum: 2, escalation: [Level(15, Legal)])), DelegatedTo(Ann, Dora), Minutes(15), Done(RunDueTimers())).Approval!)
            .WaitingOn.ShouldBe([Dora.Self, Bob.Self, Carl.Self, Legal]);

    [Fact]
    public void Quorum_progress_names_the_delegate_of_a_group_member_beside_the_group() =>
        QuorumProgress.Of(Given(Requested(Request(quorum: 2, from: [Security])), DelegatedTo(Ann.In(Security), Dora), Approved(Carl.In(Security))).Approval!)
            .WaitingOn.ShouldBe([Security, Dora.Self]);

    [Fact]
    public void Quorum_progress_names_the_delegate_of_a_member_of_two_groups_if_the_open_stage_needs_one_of_them() =>
        QuorumProgress.Of(Given(Requested(Request(stages: [StageOf(OneOf(Security)), StageOf(OneOf(Legal))])), DelegatedTo(Ann.In(Security, Legal), Dora)).Approval!)
            .WaitingOn.ShouldBe([Security, Dora.Self]);

    [Fact]
    public void Quorum_progress_names_the_requester_if_self_approval_is_allowed() =>
        QuorumProgress.Of(Given(Requested(Request(from: [Ann.Self, Rita.Self]) with { AllowSelfApproval = true })).Approval!).WaitingOn.ShouldBe([Ann.Self, Rita.Self]);

    [Fact]
    public void Quorum_progress_names_nobody_if_anyone_may_vote() =>
        QuorumProgress.Of(Given(Requested(Request(from: [], escalation: [Level(15, Legal)])), Minutes(15), Done(RunDueTimers())).Approval!).WaitingOn.ShouldBeEmpty();

    [Fact]
    public void Quorum_progress_names_nobody_after_the_decision() =>
        QuorumProgress.Of(Given(Requested(quorum: 2), Cancelled()).Approval!).ShouldSatisfyAllConditions(
            progress => progress.WaitingOn.ShouldBeEmpty(), progress => progress.Required.ShouldBe(2));
}
