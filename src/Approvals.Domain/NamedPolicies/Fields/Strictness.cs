using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Fields;

/// <summary>Comparisons that prove that a changed value is no weaker than the old one.</summary>
internal static class Strictness
{
    public static bool OfStages(PolicyDocument before, PolicyDocument after)
    {
        // Even a stricter rule can make a fallback or another set apply.
        if (before.UsesAlternatives() || after.UsesAlternatives())
            return false;
        return AllPairs(before.Stages, after.Stages, IsAsStrict);
    }

    /// <summary>For a list that allows everything if it is omitted.</summary>
    public static bool AllowsNoMore(IReadOnlyList<string?>? before, IReadOnlyList<string?>? after) =>
        before is null || (after is not null && IsSubset(after, before));

    /// <summary>An empty list means any approver.</summary>
    public static bool AsksNobodyElse(IReadOnlyList<string?>? before, IReadOnlyList<string?>? after) =>
        after is null or [] ? before is null or [] : IsSubset(after, before);

    public static bool IsSubset(IReadOnlyList<string?>? part, IReadOnlyList<string?>? whole) =>
        !(part ?? []).Except(whole ?? [], StringComparer.Ordinal).Any();

    /// <summary>Conditions are not compared by meaning, so a stage must keep its condition.</summary>
    private static bool IsAsStrict(StageSpec before, StageSpec after) =>
        PolicyComparison.ChangedFields(new() { AutoApprove = before.When }, new() { AutoApprove = after.When }).Count == 0
        && (before.Mandatory != true || after.Mandatory == true)
        && AllPairs(before.Rules, after.Rules, (old, rule) => (rule.Min ?? 1) >= (old.Min ?? 1) && AsksNobodyElse(old.From, rule.From));

    private static bool AllPairs<T>(IReadOnlyList<T?>? before, IReadOnlyList<T?>? after, Func<T, T, bool> holds)
        where T : class =>
        before is not null && after?.Count == before.Count
        && before.Zip(after).All(pair => pair is (not null, not null) && holds(pair.First!, pair.Second!));
}
