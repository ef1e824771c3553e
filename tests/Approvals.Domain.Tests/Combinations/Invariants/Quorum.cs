using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>
/// An approval by votes fills every place of every stage that applies. Each place needs a different voter and a different person's right.
/// The check searches all assignments, with the rules taken from the policy document.
/// </summary>
internal static class Quorum
{
    public static IEnumerable<string> Check(World world, TrackedRequest request)
    {
        if (request.Ledger.Decision is { Outcome: Outcome.Approved, Cause: Cause.Votes } && !IsMet(request, request))
            yield return "The request was approved by votes without enough distinct, entitled people.";
    }

    /// <summary>True if the votes on one request meet its policy without the right of anyone who started the approved request.</summary>
    public static bool IsMet(TrackedRequest voted, TrackedRequest approved)
    {
        if (voted.Stages.Count == 0 || voted.Ledger.LevelsByStage.Count != voted.Stages.Count)
            return false;
        var excluded = ExcludedFrom(approved);
        return CanFill(voted, [.. PlacesOf(voted, index => voted.Ledger.LevelsByStage[index])], excluded, excluded);
    }

    /// <summary>True if votes fill the chosen stages under their own rules, without any escalation target.</summary>
    public static bool IsMetByOwnVoters(TrackedRequest request, Func<StageSpec, bool> isChosen)
    {
        var excluded = ExcludedFrom(request);
        return CanFill(request, [.. PlacesOf(request, _ => 0).Where(place => isChosen(request.Stages[place.Stage]))], excluded, excluded);
    }

    /// <summary>True if votes fill every stage that no timeout has passed.</summary>
    public static bool IsMetOutsideSilentStages(TrackedRequest request)
    {
        var excluded = ExcludedFrom(request);
        var places = PlacesOf(request, request.Ledger.LevelsByStage.ElementAtOrDefault);
        return CanFill(request, [.. places.Where(place => !request.Ledger.SilentStages.ContainsKey(place.Stage))], excluded, excluded);
    }

    private static List<Principal> ExcludedFrom(TrackedRequest request) =>
        request.Terms.AllowSelfApproval == true ? [] : [.. request.Starters];

    private static IEnumerable<Place> PlacesOf(TrackedRequest request, Func<int, int> levelsOfStage)
    {
        foreach (var (index, stage) in request.Stages.Index())
        {
            var levels = stage.Mandatory == true ? 0 : levelsOfStage(index);
            var joined = (request.Terms.Escalation ?? []).Take(levels).SelectMany(level => level!.To!);
            foreach (var rule in stage.Rules!)
            {
                for (var count = 0; count < rule!.Min; count++)
                    yield return new Place(index, rule.From is not { Count: > 0 }, [.. rule.From ?? [], .. joined]);
            }
        }
    }

    private static bool CanFill(TrackedRequest request, Place[] places, List<Principal> usedVoters, List<Principal> usedRights) =>
        places is not [var place, .. var rest]
        || request.Ledger.Ballots
            .Where(ballot => ballot.Stage == place.Stage && !usedVoters.Contains(ballot.Voter))
            .Where(ballot => ballot.Rights[0].Owner.Is(Roles.Approver))
            .Any(ballot => ballot.Rights
                .Where(right => !right.IsRevoked && !usedRights.Contains(right.Owner.Self) && IsEntitled(request, right.Owner, place))
                .Any(right => CanFill(request, rest, [.. usedVoters, ballot.Voter], [.. usedRights, right.Owner.Self])));

    /// <summary>Under a named policy, a service is entitled only where it is named.</summary>
    private static bool IsEntitled(TrackedRequest request, Caller person, Place place) =>
        place.Names.Contains(person.Self.Text)
        || ((person.Self.IsUser || request.Submission.HasOwnRules)
            && (place.IsForAnyone || person.Groups.Any(group => place.Names.Contains(group.Text))));

    private sealed record Place(int Stage, bool IsForAnyone, HashSet<string?> Names);
}
