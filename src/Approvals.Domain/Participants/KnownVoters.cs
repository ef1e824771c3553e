using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>
/// What is known about the possible voters of a request. Anything that is not known is assumed to be in the request's favor.
/// </summary>
/// <param name="People">Users and services with their groups and roles. A user who has left has no role.</param>
/// <param name="Complete">The user names and groups as which only <paramref name="People"/> can vote.</param>
/// <param name="HasEveryApprover">True if only <paramref name="People"/> can have the approver role.</param>
public sealed record KnownVoters(IReadOnlyList<Caller> People, IReadOnlySet<Principal> Complete, bool HasEveryApprover)
{
    /// <summary>True if the caller can vote in the open stage, or has to wait only for a later one.</summary>
    public static bool CanStillVote(Approval approval, Caller caller)
    {
        var vote = AvailableActions.Of(approval, caller, approval.UpdatedAt).Approve;
        if (vote.Refusal?.Code != RefusalCode.StageNotOpen)
            return vote.IsOpen;
        var right = VotingRight.Of(approval, caller);
        var remaining = Enumerable.Range(approval.Stage, approval.Request.Stages.Count - approval.Stage);
        return remaining.Any(stage => right.CountsIn(approval, stage));
    }

    internal bool CanRunOut(Rule rule) => rule.IsAnyone ? HasEveryApprover : !rule.From.Any(IsOpenEnded);

    internal bool IsOpenEnded(Principal principal) => principal.Kind == PrincipalKind.Group && !Complete.Contains(principal);

    /// <summary>A delegate keeps the vote under any name, so it is not enough to know who has the name today.</summary>
    internal bool KnowsHolderOf(Approval approval, Principal name) => Complete.Contains(name) && approval.Delegations
        .Where(delegation => delegation is { IsActive: true, ToPerson: not null } && delegation.To == name)
        .All(delegation => People.Any(caller => caller.Person?.Id == delegation.ToPerson));
}
