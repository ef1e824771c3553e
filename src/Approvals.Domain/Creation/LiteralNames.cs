using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>
/// Checks literal names that look like lookups, such as <c>group:team{/x}</c> in a rule without a fallback. A policy from before lookups
/// keeps such a name. In new terms, it is a mistake.
/// </summary>
public static class LiteralNames
{
    internal const string MisplacedLookup = "A lookup is allowed only in a named policy, in the from list of a rule that has a fallback.";

    /// <summary>False if <see cref="FindErrors"/> finds nothing, regardless of the stored versions.</summary>
    public static bool NeedCheck(RequestTerms draft) => NamesIn(draft).Any();

    /// <param name="versions">The stored versions of the policy, oldest first.</param>
    public static IReadOnlyDictionary<string, string[]> FindErrors(RequestTerms draft, IReadOnlyList<RequestTerms> versions)
    {
        var errors = new ValidationErrors();
        var stored = LiteralsIn(versions);
        var current = LiteralsIn(versions.TakeLast(1));
        foreach (var (field, name, isLookup) in NamesIn(draft))
        {
            errors.Add(field, MisplacedLookup, when: !isLookup && !stored.Contains(name));
            errors.Add(
                field,
                $"A fallback would turn the name {name} into a lookup, with which the requester chooses the group. "
                + "Remove the fallback, or first save the policy without this name.",
                when: isLookup && current.Contains(name));
        }

        return errors.ToErrors();
    }

    private static HashSet<Principal> LiteralsIn(IEnumerable<RequestTerms> versions) =>
        [.. versions.SelectMany(NamesIn).Where(entry => !entry.IsLookup).Select(entry => entry.Name)];

    private static IEnumerable<(string Field, Principal Name, bool IsLookup)> NamesIn(RequestTerms terms)
    {
        foreach (var (field, names, hasLookup) in ListsIn(terms))
        {
            foreach (var (index, text) in (names ?? []).Index())
            {
                if (Lookup.IsMeant(text) && Principal.TryParse(text, out var name))
                    yield return ($"{field}[{index}]", name, hasLookup);
            }
        }
    }

    private static IEnumerable<(string Field, IReadOnlyList<string?>? Names, bool HasLookup)> ListsIn(RequestTerms terms)
    {
        yield return ("approvers", terms.Approvers, false);
        foreach (var (index, level) in (terms.Escalation ?? []).Index())
            yield return ($"escalation[{index}].to", level?.To, false);
        foreach (var (index, stage) in (terms.Stages ?? []).Index())
        {
            foreach (var (path, rule) in stage?.AllRules() ?? [])
            {
                yield return ($"stages[{index}].{path}.from", rule.From, rule.HasLookup());
                yield return ($"stages[{index}].{path}.fallback", rule.Fallback, false);
            }
        }
    }
}
