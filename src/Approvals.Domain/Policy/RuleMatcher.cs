using Approvals.Domain.Principals;

namespace Approvals.Domain.Policy;

/// <summary>
/// Finds the rules that a person counts for, by principal. A principal that joined by escalation counts for all rules that can be joined.
/// </summary>
internal sealed class RuleMatcher
{
    private static readonly int[] OnlyFirst = [0];

    private readonly Dictionary<Principal, int[]> rulesOf = [];
    private readonly HashSet<Principal>? joined;
    private readonly int[] open = [];
    private readonly int[] joinable = [];
    private readonly int count;

    /// <param name="canJoin">True for the index of a rule that escalation targets count for; null if they count for every rule.</param>
    public RuleMatcher(IReadOnlyList<Rule> rules, IEnumerable<Principal> joined, Func<int, bool>? canJoin = null)
    {
        count = rules.Count;
        if (joined.Any())
        {
            this.joined = [.. joined];
            joinable = [.. Enumerable.Range(0, rules.Count).Where(canJoin ?? (_ => true))];
        }

        for (var rule = 0; rule < rules.Count; rule++)
        {
            if (rules[rule].IsAnyone)
                open = [.. open, rule];
            // Most people count for one rule, so they share this array.
            var only = rule == 0 ? OnlyFirst : [rule];
            foreach (var principal in rules[rule].From)
            {
                if (!rulesOf.TryAdd(principal, only) && rulesOf[principal] is var known && known[^1] != rule)
                    rulesOf[principal] = [.. known, rule];
            }
        }
    }

    /// <summary>The indexes, ascending, of the rules that a person with these principals counts for.</summary>
    /// <param name="countsForOpenRules">False if the person does not count for rules that name nobody.</param>
    public IReadOnlyList<int> RulesOf(IReadOnlyList<Principal> holds, bool countsForOpenRules = true)
    {
        var hasJoined = joined is not null && holds.Any(joined.Contains);
        if (hasJoined && joinable.Length == count)
            return joinable;
        if (!hasJoined && open.Length == 0 && holds.Count == 1)
            return rulesOf.GetValueOrDefault(holds[0]) is { } known ? known : [];
        var found = new SortedSet<int>(countsForOpenRules ? open : []);
        if (hasJoined)
            found.UnionWith(joinable);
        foreach (var principal in holds)
        {
            if (rulesOf.TryGetValue(principal, out var known))
                found.UnionWith(known);
        }

        return [.. found];
    }
}
