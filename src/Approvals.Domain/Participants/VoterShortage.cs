using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>Why a pending request cannot get enough approvals.</summary>
/// <param name="Missing">How many more people would have to be able to vote.</param>
/// <param name="Groups">The groups in which another member would help.</param>
/// <param name="NeedsAnyApprover">True if another user with the approver role would help.</param>
public sealed record VoterShortage(
    int Missing, IReadOnlyList<UnavailableVoter> Unavailable, IReadOnlyList<Principal> Groups, bool NeedsAnyApprover)
{
    /// <param name="rules">The rules for which another voter would help.</param>
    /// <param name="joined">The escalation targets that count for any of these rules.</param>
    internal static VoterShortage Of(
        Approval approval, KnownVoters known, int missing, IReadOnlyList<Rule> rules, IEnumerable<Principal> joined)
    {
        var chain = DelegationChain.Of(approval);
        List<Principal> named = [.. rules.SelectMany(rule => rule.From).Concat(joined).Distinct()];
        var delegators = chain.Active.Where(delegation => delegation.Principals.Any(named.Contains)).Select(delegation => delegation.From);
        var unavailable = named.Concat(delegators).Select(chain.HolderOf).Distinct()
            .Where(name => name.IsUser && known.KnowsHolderOf(approval, name))
            .Except(approval.VotedNames())
            .Where(name => !approval.Request.KeepsFromDeciding(name))
            .Select(name => ReasonOf(approval, known, name) is { } reason ? new UnavailableVoter(name, reason) : null);
        return new VoterShortage(
            missing,
            [.. unavailable.OfType<UnavailableVoter>()],
            [.. named.Where(principal => principal.Kind == PrincipalKind.Group)],
            rules.Any(rule => rule.IsAnyone));
    }

    private static Unavailability? ReasonOf(Approval approval, KnownVoters known, Principal name)
    {
        var holder = known.People.FirstOrDefault(caller => caller.Is(name)) ?? known.People.FirstOrDefault(caller => caller.Self == name);
        if (holder is null)
            return Unavailability.NoAccount;
        var isAsked = holder.Is(name, approval.CreatedAt) || DelegationChain.Of(approval).ReceivedBy(holder).Any();
        if (!isAsked || holder.Person is { IsActive: false })
            return Unavailability.Left;
        if (!approval.AdmitsAsApprover(holder))
            return Unavailability.NoApproverRole;
        return approval.IsExcludedByReset(holder.Person) ? Unavailability.Reset : null;
    }
}
