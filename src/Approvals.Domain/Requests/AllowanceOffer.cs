namespace Approvals.Domain.Requests;

/// <summary>What a named policy lets the people who approve a request allow for later ones.</summary>
/// <param name="SameAs">JSON Pointers into the context. A later request is like this one if it has the same values there; the rest of its context is free.</param>
/// <param name="Uses">The most uses that a vote may grant.</param>
/// <param name="ForMs">The longest time that a vote may grant, in milliseconds.</param>
public sealed record AllowanceOffer(IReadOnlyList<string> SameAs, int Uses, long ForMs)
{
    /// <summary>True if both offer the same. The order of the pointers has no effect.</summary>
    public bool IsSameAs(AllowanceOffer? other) =>
        other is not null && Uses == other.Uses && ForMs == other.ForMs && SameAs.ToHashSet(StringComparer.Ordinal).SetEquals(other.SameAs);
}
