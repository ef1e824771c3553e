using Approvals.Domain.Principals;

namespace Approvals.Domain.Holds;

/// <summary>The properties that a freeze and a freeze schedule have in common.</summary>
public abstract record FreezeTerms
{
    public required Guid Id { get; init; }

    public required string Reason { get; init; }

    /// <summary>The names of the covered policies. Null covers every request, apart from <see cref="Except"/>.</summary>
    public IReadOnlyList<string>? Policies { get; init; }

    public IReadOnlyList<string> Except { get; init; } = [];

    public required Principal CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <param name="policy">Null for a request without a named policy.</param>
    public bool Covers(string? policy) =>
        Policies?.Contains(policy, StringComparer.Ordinal) ?? !Except.Contains(policy, StringComparer.Ordinal);

    public bool HasSameReasonAndScope(FreezeTerms other) =>
        Reason == other.Reason
        && (Policies ?? []).ToHashSet(StringComparer.Ordinal).SetEquals(other.Policies ?? [])
        && Except.ToHashSet(StringComparer.Ordinal).SetEquals(other.Except);
}
