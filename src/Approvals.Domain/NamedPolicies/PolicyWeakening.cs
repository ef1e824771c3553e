using Approvals.Domain.NamedPolicies.Fields;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Decides whether a change weakens a policy. Every change that is not provably as strict does, including a new field.</summary>
public static class PolicyWeakening
{
    /// <summary>The top-level fields that may have become weaker, in alphabetical order. Empty if the policy is as strict.</summary>
    public static IReadOnlyList<string> FieldsOf(PolicyDocument before, PolicyDocument after) =>
        [.. PolicyComparison.ChangedFields(before, after).Where(field => !IsAsStrict(field, before, after))];

    private static bool IsAsStrict(string field, PolicyDocument before, PolicyDocument after) =>
        PolicyFieldCatalog.Find(field)?.IsAsStrict?.Invoke(before, after) == true;
}
