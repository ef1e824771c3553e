using Approvals.Domain.Audit;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Silence;

/// <summary>
/// Approvals of a closed stage that silence gave. Any <paramref name="Count"/> of the people can stand for them, so nobody is chosen until
/// a later stage needs the others.
/// </summary>
/// <param name="People">Digests of the people's IDs or names.</param>
public sealed record SilentPlaces(int Count, IReadOnlyList<string> People)
{
    private const int KeyLength = 16;

    /// <summary>True if the silence of this caller is needed for an earlier stage, so that the caller cannot count again.</summary>
    internal static bool Need(Approval approval, Caller caller)
    {
        var places = InForce(approval);
        if (places.Count == 0)
            return false;
        var voted = KeysOfVoters(approval);
        return Missing(places, [.. voted, .. KeysOf(caller)]) > Missing(places, voted);
    }

    /// <summary>The places that limit the open stage. A stage that shares votes can count a person again.</summary>
    internal static IReadOnlyList<SilentPlaces> InForce(Approval approval) =>
        approval.OpenStage.ShareVotes ? [] : approval.SilentStages?.Places ?? [];

    /// <summary>The first key is the one to store. The others match a person who was known only by name.</summary>
    internal static List<string> KeysOf(Caller caller) => KeysOf(caller.Person?.Id, (caller.Person?.NamesNow ?? []).Prepend(caller.Self));

    internal static HashSet<string> KeysOfVoters(Approval approval) =>
        [.. approval.Votes.SelectMany(vote => KeysOf(vote.Person, OwnNamesOf(vote)))];

    /// <summary>For each person, the indexes of the places that the person can fill.</summary>
    /// <param name="first">The index of the first of the places.</param>
    internal static ILookup<string, int> IndexesIn(IReadOnlyList<SilentPlaces> places, int first) => places.Index()
        .SelectMany(place => place.Item.People.Select(key => (Key: key, Index: first + place.Index)))
        .ToLookup(pair => pair.Key, pair => pair.Index, StringComparer.Ordinal);

    /// <summary>How many of the places stay empty without these people.</summary>
    internal static int Missing(IReadOnlyList<SilentPlaces> places, HashSet<string> without)
    {
        var people = IndexesIn(places, 0).Where(person => !without.Contains(person.Key)).Select(person => person.ToList());
        return places.Sum(place => place.Count) - Assignment.Fill(people, [.. places.Select(place => place.Count)]).Sum();
    }

    private static IEnumerable<Principal> OwnNamesOf(Vote vote) =>
        vote.Delegators.Count == 0 ? vote.Principals.Where(name => name.IsUser).Prepend(vote.By) : [vote.By];

    private static List<string> KeysOf(Guid? person, IEnumerable<Principal> names) =>
        [.. names.Select(name => name.Text).Prepend(person?.ToString()).OfType<string>().Select(text => HashChain.Sha256(text)[..KeyLength])];
}
