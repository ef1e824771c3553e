using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>Decides who may know that an approval exists. Everybody else gets "not found".</summary>
public static class Visibility
{
    /// <summary>True for the requester, who started the run, auditors and operators, and for approvers who are involved.</summary>
    /// <remarks>A workload token sees only the requests of its own run, whatever roles its service has.</remarks>
    public static bool MayRead(Approval approval, Caller caller) =>
        caller.Run is null ? IsReader(approval, caller) : approval.IsRequester(caller);

    /// <summary>
    /// True if the notices of a request may quote another request of its requester to a delegate, because a delegator may read it. The
    /// delegate cannot open the other request.
    /// </summary>
    /// <param name="received">The delegations of <paramref name="reviewed"/> that the delegate holds.</param>
    public static bool MayQuoteToDelegate(Approval other, Approval reviewed, IEnumerable<Delegation> received) =>
        other.Request.Requester == reviewed.Request.Requester && received.Any(delegation => IsInvolved(other, DelegatorOf(delegation)));

    private static Caller DelegatorOf(Delegation delegation) =>
        new(delegation.From, [.. delegation.Principals.Where(name => name.Kind == PrincipalKind.Group)], Roles.Approver);

    private static bool IsReader(Approval approval, Caller caller) =>
        caller.ReadsEverything
        || approval.IsRequester(caller)
        || approval.IsInitiator(caller)
        || (caller.Is(Roles.Approver) || approval.AdmitsAsApprover(caller)) && IsInvolved(approval, caller);

    private static bool IsInvolved(Approval approval, Caller caller) =>
        Mentioned(approval).Any(principal => caller.IsOrBelongsTo(principal, approval.CreatedAt))
        // These may have got their name only after the request was made.
        || approval.Delegations.Any(delegation => caller.Is(delegation.To, delegation.At, delegation.ToPerson))
        || approval.OwnVoteOf(caller) is not null
        // A grantor who voted as a delegate is not named in the requests that the allowance covers.
        || approval.IsCoveredByAllowanceOf(caller)
        || approval.Request.Stages.Any(stage => stage.Rules.Any(rule => rule.IsAnyone));

    /// <summary>Everyone besides the requester who is named in a rule, joined by escalation, received a delegation, voted, is notified, or started the run.</summary>
    public static IEnumerable<Principal> Readers(Approval approval) => Mentioned(approval).Distinct();

    /// <summary>The readers, some of them several times.</summary>
    private static IEnumerable<Principal> Mentioned(Approval approval)
    {
        foreach (var principal in approval.Request.NamedInRules())
            yield return principal;
        foreach (var principal in approval.Joined)
            yield return principal;
        foreach (var delegation in approval.Delegations)
            yield return delegation.To;
        foreach (var vote in approval.Votes)
            yield return vote.By;
        foreach (var person in approval.RetractedBy)
            yield return person;
        foreach (var address in approval.Request.NotifyUsers)
            yield return Principal.User(address);
        if (approval.Request.Initiator is { } initiator)
            yield return initiator;
    }
}
