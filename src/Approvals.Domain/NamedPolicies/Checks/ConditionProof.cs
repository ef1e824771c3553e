using Approvals.Domain.Conditions;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>
/// Proves statements about a policy's conditions for every request, by showing that there is no counterexample. A result of false only
/// means that no proof was found.
/// </summary>
internal static class ConditionProof
{
    /// <summary>True if <paramref name="second"/> is false, and not merely unknown, whenever <paramref name="first"/> is true.</summary>
    public static bool Excludes(NamedPolicy policy, Condition first, Condition second)
    {
        var builder = new ConstraintBuilder(policy, [first, second]);
        return !ConstraintSearch.MayBeSatisfiable([builder.Is(first, result: true), builder.IsNot(second, result: false)]);
    }

    public static bool IsNeverTrue(NamedPolicy policy, Condition condition) => Excludes(policy, condition, condition);

    /// <summary>True if the tiers are never all false while <paramref name="scope"/> is true, unless the request is rejected.</summary>
    /// <param name="scope">Null for all requests.</param>
    public static bool Covers(NamedPolicy policy, Condition? scope, IReadOnlyList<Condition> tiers)
    {
        var noTier = new Condition { Not = new Condition { Any = tiers } };
        var gap = scope is null ? noTier : new Condition { All = [scope, noTier] };
        var rejection = new Condition { Any = [.. (policy.Document.AutoReject ?? []).Select(rule => rule!.When!)] };
        var builder = new ConstraintBuilder(policy, [gap, rejection]);
        return !ConstraintSearch.MayBeSatisfiable([builder.Is(gap, result: true), builder.IsNot(rejection, result: true)]);
    }
}
