using Approvals.Domain.Conditions;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds an <c>every</c> in <c>autoApprove</c> that an empty list satisfies.</summary>
internal static class EmptyListCheck
{
    public static IEnumerable<PolicyWarning> Of(NamedPolicy policy) =>
        (policy.Document.AutoApprove is { } condition ? UnguardedLists(condition, approvesIf: true, []) : [])
            .Select(list => new PolicyWarning(
                policy.Name,
                $"autoApprove uses every on {list}, which is true for an empty list. "
                + "A request without entries can be approved automatically.",
                $"Combine it in all with a condition that {list}/0 exists. If an empty list is safe, use not with some instead.")
            {
                Code = PolicyWarningCodes.EmptyListApproves,
                Path = "autoApprove",
            });

    /// <param name="approvesIf">The result of this condition that counts toward an approval.</param>
    /// <param name="required">Conditions that must also be true for an approval.</param>
    private static IEnumerable<string> UnguardedLists(Condition condition, bool approvesIf, IReadOnlyList<Condition> required)
    {
        if (condition.Not is { } not)
            return UnguardedLists(not, !approvesIf, required);
        if ((condition.All ?? condition.Any) is { } parts)
        {
            var guards = approvesIf && condition.All is not null ? [.. required, .. parts] : required;
            return parts.SelectMany(part => UnguardedLists(part, approvesIf, guards));
        }

        if (condition.Where is not { } where)
            return [];
        var nested = UnguardedLists(where, approvesIf, []);
        return approvesIf && condition.Every is { } list && !required.Any(guard => NeedsEntry(guard, list)) ? nested.Prepend(list) : nested;
    }

    private static bool NeedsEntry(Condition guard, string list) => guard switch
    {
        { All: { } all } => all.Any(part => NeedsEntry(part, list)),
        { Any: { } any } => any.All(part => NeedsEntry(part, list)),
        { Op: "contains" } when guard.Path == list => true,
        { Op: "ne", Value.Text: "[]" } when guard.Path == list => true,
        _ => guard.Some == list || guard.Path?.StartsWith(list + "/", StringComparison.Ordinal) == true,
    };
}
