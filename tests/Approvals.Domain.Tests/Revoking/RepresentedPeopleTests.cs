using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Revoking;

/// <summary>Anyone whose consent an approval carries or replaces can revoke it.</summary>
public sealed class RepresentedPeopleTests
{
    private static readonly Caller Erin = Person("erin");

    private static readonly ApprovalRequest TwoStages = Request(
        stages: [StageOf(OneOf(Ann.Self, Bob.Self)), StageOf(OneOf(Security))],
        escalation: [Level(30, Erin.Self)],
        timeoutAction: TimeoutAction.Approve);

    [Fact]
    public void Every_delegator_in_the_chain_of_an_approving_vote_can_revoke()
    {
        foreach (var delegator in new[] { Ann, Dora })
            ShouldRevoke(Given(Requested(), DelegatedTo(Ann, Dora), DelegatedTo(Dora, Erin), Approved(Erin)), delegator);
    }

    [Fact]
    public void Delegator_whose_delegate_did_not_approve_cannot_revoke()
    {
        ShouldBeForbidden(Given(Requested(), DelegatedTo(Ann, Dora), Approved(Bob)), Ann);
        ShouldBeForbidden(Given(Requested(rejections: 2), DelegatedTo(Ann, Dora), Rejected(Dora), Approved(Bob)), Ann);
    }

    [Fact]
    public void Approvers_of_a_stage_that_a_timeout_or_an_override_skipped_can_revoke()
    {
        PastStep[] timeout = [Minutes(61), Done(RunDueTimers())];
        PastStep[][] shortcuts = [[Overridden(Outcome.Approved)], [.. timeout, .. timeout]];
        foreach (var shortcut in shortcuts)
        {
            ShouldRevoke(Given([Requested(TwoStages), .. shortcut]), Bob);
            ShouldRevoke(Given([Requested(TwoStages), Approved(Ann), .. shortcut]), Carl.In(Security));
            ShouldBeForbidden(Given([Requested(TwoStages), Approved(Ann), .. shortcut]), Bob);
        }
    }

    [Fact]
    public void Approvers_of_a_stage_that_an_escalation_target_completed_can_revoke()
    {
        PastStep[] steps = [Requested(TwoStages), Approved(Ann), Minutes(31), Done(RunDueTimers()), Approved(Erin)];
        ShouldRevoke(Given(steps), Carl.In(Security));
        ShouldBeForbidden(Given(steps), Bob);
    }

    [Fact]
    public void Member_of_a_skipped_stage_needs_the_approver_role() =>
        ShouldBeForbidden(Given(Requested(TwoStages), Overridden(Outcome.Approved)), Bob.As(Roles.Auditor));

    private static void ShouldRevoke(Scenario scenario, Caller caller) =>
        scenario.When(new ApprovalCommand.Revoke(caller, "Mistake")).Decision().Revocation.ShouldNotBeNull().By.ShouldBe(caller.Self);

    private static void ShouldBeForbidden(Scenario scenario, Caller caller) =>
        scenario.When(new ApprovalCommand.Revoke(caller, "Mistake")).ThenRefused(RefusalCode.Forbidden);
}
