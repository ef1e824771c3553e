using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Revoking;

/// <summary>Finds the people an approval speaks for. They can revoke it, because it carries their consent or replaces it.</summary>
internal static class RepresentedPeople
{
    public static bool SpeaksFor(this Approval approval, Caller caller) =>
        approval.OwnVoteOf(caller)?.Verdict == Verdict.Approve
        || HasDelegatedApproval(approval, caller)
        || approval.IsCoveredByAllowanceOf(caller)
        || IsApproverOfSkippedStage(approval, caller);

    private static bool HasDelegatedApproval(Approval approval, Caller caller) =>
        approval.OwnDelegationFrom(caller) is { } delegation
        && approval.VoteOf(DelegationChain.Of(approval).HolderOf(delegation.From)) is { Verdict: Verdict.Approve, Delegators.Count: > 0 };

    private static bool IsApproverOfSkippedStage(Approval approval, Caller caller)
    {
        if (approval is not Approval.Decided { Decision.Outcome: Outcome.Approved } approved || !caller.Is(Roles.Approver))
            return false;
        var right = VotingRight.Of(approved, caller);
        return Enumerable.Range(0, approved.Request.Stages.Count)
            .Any(stage => SkippedStageView.CauseOf(approved, stage) is not null && right.CountsIn(approved, stage));
    }
}
