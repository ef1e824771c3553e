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
    public static IReadOnlyList<Principal> WithoutSay(Approval approval, Func<Principal, KnownRights?> rightsOf)
    {
        var votes = approval.Votes.Where(vote => vote.Verdict == Verdict.Approve).ToList();
        var current = votes.ConvertAll(vote => vote with { Principals = PrincipalsLeft(approval, vote, rightsOf) });
        // A vote can still count for one rule, although it has completed an alternative or several rules that it no longer counts for.
        var isIncomplete = approval.Request.Stages.Index().Any(stage =>
            stage.Item is not { AnyOf: null, ShareVotes: false } && IsComplete(votes, stage.Index) && !IsComplete(current, stage.Index));
        return
        [
            .. votes.Zip(current)
                .Where(vote => !Counts(approval, vote.Second, rightsOf) || (isIncomplete && HasLostGroup(vote.First, vote.Second)))
                .Select(vote => vote.First.By),
        ];

        bool IsComplete(List<Vote> cast, int stage) => QuorumProgress.IsStageComplete(approval with { Votes = [.. cast], Stage = stage });
    }

    private static bool HasLostGroup(Vote cast, Vote current) => cast.Principals.Except(current.Principals).Any();

    private static bool Counts(Approval approval, Vote vote, Func<Principal, KnownRights?> rightsOf) =>
        (rightsOf(vote.By) is not { } rights || (rights.Roles & Roles.Approver) != Roles.None)
        && Eligibility.CountsInStage(approval, vote.Stage, vote.Principals, Eligibility.CountsForOpenRules(approval, vote.By));

    private static List<Principal> PrincipalsLeft(Approval approval, Vote vote, Func<Principal, KnownRights?> rightsOf)
    {
        var received = vote.Delegators.Select(approval.DelegationFrom).OfType<Delegation>().ToList();
        var own = vote.OwnPrincipalsIn(approval);
        return [.. Left(vote.By, own), .. received.SelectMany(delegation => Left(delegation.From, delegation.Principals))];

        IEnumerable<Principal> Left(Principal person, IReadOnlyList<Principal> held) =>
            held.Where(principal => principal.Kind != PrincipalKind.Group || rightsOf(person) is not { ShowsGroups: true } known || known.Groups.Contains(principal));
    }
}
