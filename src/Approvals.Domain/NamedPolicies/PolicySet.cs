using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.NamedPolicies;

/// <summary>The newest version of every named policy, deleted ones included.</summary>
/// <param name="changes">How many changes of policies there were. They grow with every change, so two sets with the same number are the same.</param>
public sealed class PolicySet(IEnumerable<NamedPolicy> policies, long changes = 0)
{
    private readonly Dictionary<string, NamedPolicy> byName = policies.ToDictionary(policy => policy.Name, StringComparer.Ordinal);

    public long Changes => changes;

    /// <summary>All policies, including the deleted ones, which still bind their requesters.</summary>
    public IEnumerable<NamedPolicy> All => byName.Values;

    /// <summary>The policies that are not deleted, by name.</summary>
    public IEnumerable<NamedPolicy> InForce => byName.Values.Where(policy => !policy.IsDeleted).OrderBy(policy => policy.Name, StringComparer.Ordinal);

    /// <summary>The deleted policies that still bind the caller.</summary>
    public IEnumerable<NamedPolicy> DeletedFor(Caller caller) => byName.Values.Where(policy => policy.IsDeleted && policy.Binds(caller)).OrderBy(policy => policy.Name, StringComparer.Ordinal);

    /// <summary>The newest version of a policy; null if there was never one of this name.</summary>
    public NamedPolicy? Find(string name) => byName.GetValueOrDefault(name);

    /// <summary>True if requests are still made under this version.</summary>
    public bool IsInForce(PolicyReference policy) => Find(policy.Name) is { IsDeleted: false } newest && newest.Reference == policy;

    /// <summary>True if a policy binds a group, so that it matters in which groups a caller is.</summary>
    public bool NamesGroups => byName.Values.Any(policy => policy.NamesGroups);

    /// <inheritdoc cref="NamedPolicy.HasFallback"/>
    public bool HasFallback => byName.Values.Any(policy => policy.HasFallback);

    /// <summary>True if any policy uses facts.</summary>
    public bool UsesFacts => byName.Values.Any(policy => policy.UsesFacts);

    /// <summary>
    /// True if the caller cannot choose their own rules. A caller whose token omits the groups may be in any group, and must not have more
    /// freedom than a known member.
    /// </summary>
    public bool IsBound(Caller caller) => byName.Values.Any(policy => policy.Binds(caller)) || caller.ShownGroups == ShownGroups.LeftOut && NamesGroups;

    /// <summary>The policies under which the caller may ask.</summary>
    public IEnumerable<NamedPolicy> For(Caller caller)
    {
        var isBound = IsBound(caller);
        return InForce.Where(policy =>
            policy.Binds(caller) || (policy.IsForEveryone && caller.Self.IsUser) || (policy.IsForAnyone && !isBound));
    }

    /// <summary>The policy of a request that names none; null unless exactly one policy lists the caller.</summary>
    public NamedPolicy? DefaultFor(Caller caller) =>
        InForce.Where(policy => policy.Binds(caller)).Take(2).ToList() is [var only] ? only : null;

    /// <summary>Explains why the caller cannot use a policy, without revealing whether the policy exists.</summary>
    /// <returns>Null if the caller can use the policy.</returns>
    public string? WhyUnavailable(string name, Caller caller)
    {
        if (For(caller).Any(policy => policy.Name == name))
            return null;
        // A name with a look-alike letter would be shown like the name that was meant.
        if (!PolicyValidator.IsName(name))
        {
            return "The policy name is invalid. "
                + $"Use 1 to {PolicyValidator.MaxName} lowercase letters, digits, periods, underscores, or hyphens.";
        }

        var reason = RestrictionOf(caller) ?? "A policy can limit who can request.";
        return $"Policy {name} does not exist or is not available to you. {reason} Check the name, or ask an operator for access.";
    }

    /// <summary>Explains which policies a bound caller can use, and why.</summary>
    /// <returns>Null if the caller is not bound.</returns>
    public string? RestrictionOf(Caller caller)
    {
        if (!IsBound(caller))
            return null;
        var listing = All.Where(policy => policy.Binds(caller))
            .Select(policy => policy.IsDeleted ? $"{policy.Name} (deleted)" : policy.Name)
            .Order(StringComparer.Ordinal)
            .ToList();
        var cause = listing.Count == 0 ? "Your token omits your groups" : $"You are listed as a requester in {string.Join(", ", listing)}";
        var usable = caller.Self.IsUser ? "list you or are open to everyone" : "list you";
        return $"{cause}, so you can use only policies that {usable}.";
    }

    /// <summary>The policy that names the caller most exactly as a requester; null if none does, or if two do so equally.</summary>
    public NamedPolicy? MostExactFor(Caller caller)
    {
        var ranked = InForce.Where(policy => policy.Binds(caller)).OrderByDescending(policy => policy.ExactnessFor(caller)).Take(2).ToList();
        return ranked is [var only] ? only : ranked is [var first, var second] && first.ExactnessFor(caller) > second.ExactnessFor(caller) ? first : null;
    }
}
