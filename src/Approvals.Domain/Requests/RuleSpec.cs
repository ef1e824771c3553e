using System.Text.Json.Serialization;
using Approvals.Domain.Conditions;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Requests;

/// <summary>A <see cref="Policy.Rule"/> as it was sent.</summary>
/// <param name="From">Missing or empty: any person with the role approver.</param>
/// <param name="Min">Missing: 1.</param>
public sealed record RuleSpec(IReadOnlyList<string?>? From, int? Min)
{
    /// <summary>The rule does not apply if this condition is false. Only in a named policy.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Condition? When { get; init; }

    /// <summary>Replaces <see cref="From"/> if a lookup finds nothing, or if too few people can vote. Only in a named policy.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string?>? Fallback { get; init; }

    /// <summary>
    /// True if <see cref="From"/> has a lookup, even an invalid one. Without a fallback, <c>group:team{/x}</c> is a literal name: every
    /// stored lookup has a fallback, and the versions before lookups could not store one.
    /// </summary>
    public bool HasLookup() => (From ?? []).Where(Lookup.IsMeant).Any(name => Fallback is not null || !Principal.TryParse(name, out _));
}
