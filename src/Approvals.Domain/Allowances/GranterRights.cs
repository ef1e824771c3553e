using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Allowances;

/// <summary>
/// Finds out who may not decide any more, because an allowance is their standing decision and a vote would be refused now. Of whom nothing is known, nothing is taken away.
/// </summary>
public static class GranterRights
{
    /// <summary>Everybody on whose rights the votes for an approval rest.</summary>
    public static IEnumerable<Principal> PeopleOf(Approval approval) =>
        approval.Votes.Where(vote => vote.Verdict == Verdict.Approve).SelectMany(vote => vote.Delegators.Prepend(vote.By)).Where(person => person.IsUser).Distinct();

    /// <summary>Those who voted for it and would not count any more.</summary>
    /// <param name="rightsOf">What the newest credential of a person showed; null if that is not known.</param>
    public static IReadOnlyList<Principal> WithoutSay(Approval approval, Func<Principal, KnownRights?> rightsOf) =>
        [.. approval.Votes.Where(vote => vote.Verdict == Verdict.Approve && !Counts(approval, vote, rightsOf)).Select(vote => vote.By)];

    private static bool Counts(Approval approval, Vote vote, Func<Principal, KnownRights?> rightsOf)
    {
        var received = vote.Delegators.Select(approval.DelegationFrom).OfType<Delegation>().ToList();
        var own = received.Aggregate(vote, (left, delegation) => left.Without(delegation.From, delegation.Principals)).Principals;
        List<Principal> left = [.. Left(vote.By, own), .. received.SelectMany(delegation => Left(delegation.From, delegation.Principals))];
        return (rightsOf(vote.By) is not { } rights || (rights.Roles & Roles.Approver) != Roles.None)
            && Eligibility.CountsInStage(approval, vote.Stage, left, Eligibility.CountsForOpenRules(approval, vote.By));

        IEnumerable<Principal> Left(Principal person, IReadOnlyList<Principal> held) =>
            held.Where(principal => principal.Kind != PrincipalKind.Group || rightsOf(person) is not { ShowsGroups: true } known || known.Groups.Contains(principal));
    }
}
