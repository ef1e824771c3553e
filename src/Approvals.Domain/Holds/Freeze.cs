using Approvals.Domain.Principals;

namespace Approvals.Domain.Holds;

/// <summary>A period in which the covered requests are not approved, and nothing starts under their approvals.</summary>
public sealed record Freeze
{
    public required Guid Id { get; init; }

    public required string Reason { get; init; }

    /// <summary>The names of the covered policies. Null covers every request, apart from <see cref="Except"/>.</summary>
    public IReadOnlyList<string>? Policies { get; init; }

    public IReadOnlyList<string> Except { get; init; } = [];

    public required DateTimeOffset From { get; init; }

    /// <summary>Null if the freeze lasts until it is lifted.</summary>
    public DateTimeOffset? Until { get; init; }

    public required Principal CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>Null if the freeze started immediately. Such a freeze applies even on a node whose clock lags.</summary>
    internal DateTimeOffset? PlannedStart => From > CreatedAt ? From : null;

    public bool IsActiveAt(DateTimeOffset now) => (PlannedStart is null || PlannedStart <= now) && (Until is null || now < Until);

    /// <param name="policy">Null for a request without a named policy.</param>
    public bool Covers(string? policy) =>
        Policies?.Contains(policy, StringComparer.Ordinal) ?? !Except.Contains(policy, StringComparer.Ordinal);
}
