using Approvals.Domain.Principals;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Finds the requesters whom a change releases from all policies, so that they can choose their own approvers.</summary>
public static class UnboundRequesters
{
    private const int MaxNamed = 10;

    /// <param name="changed">The changed policies as they will be stored.</param>
    /// <returns>The entries of <c>requesters</c> that no policy covers afterward.</returns>
    public static IReadOnlyList<string> After(PolicySet current, IReadOnlyList<NamedPolicy> changed)
    {
        var remaining = RequestersOf(changed.UnionBy(current.All, policy => policy.Name, StringComparer.Ordinal)).ToList();
        var earlier = RequestersOf(changed.Select(policy => current.Find(policy.Name)).OfType<NamedPolicy>());
        var unbound = earlier.Where(entry => !remaining.Exists(other => other.Covers(entry)));
        return [.. unbound.Select(entry => entry.ToString()).Order(StringComparer.Ordinal)];
    }

    /// <returns>Null if no requester becomes unbound.</returns>
    public static string? Warning(IReadOnlyList<string> unbound)
    {
        var names = string.Join(", ", unbound.Take(MaxNamed)) + (unbound.Count > MaxNamed ? " and others" : "");
        return unbound.Count == 0 ? null : $"After this change, no policy binds {names}. An unbound requester chooses its own approvers.";
    }

    private static IEnumerable<PrincipalPattern> RequestersOf(IEnumerable<NamedPolicy> policies) =>
        policies.SelectMany(policy => policy.RequesterPatterns()).Distinct();
}
