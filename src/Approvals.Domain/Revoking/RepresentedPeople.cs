using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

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
            .Any(stage => WasSkipped(approved, stage) && right.CountsIn(approved, stage));
    }

    /// <summary>True if a rule, an allowance, a timeout, an override or an escalation took the place of the stage's approvers.</summary>
    private static bool WasSkipped(Approval.Decided approval, int stage)
    {
        if (approval.Decision.Cause != Cause.Votes && stage >= approval.Stage)
            return true;
        var beforeEscalation = approval with { EscalationLevel = 0 };
        return approval.Votes
            .Where(vote => vote.Stage == stage && vote.Verdict == Verdict.Approve)
            .Any(vote => !Eligibility.CountsInStage(beforeEscalation, stage, vote.Principals));
    }
}
