namespace Approvals.Domain.Holds;

/// <summary>A period in which the covered requests are not approved, and nothing starts under their approvals.</summary>
public sealed record Freeze : FreezeTerms
{
    public required DateTimeOffset From { get; init; }

    /// <summary>Null if the freeze lasts until it is lifted.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The schedule that this freeze is an occurrence of; null for a single freeze. No rule depends on it.</summary>
    public Guid? ScheduleId { get; init; }

    /// <summary>Null if the freeze started immediately. Such a freeze applies even on a node whose clock lags.</summary>
    internal DateTimeOffset? PlannedStart => From > CreatedAt ? From : null;

    public bool IsActiveAt(DateTimeOffset now) => (PlannedStart is null || PlannedStart <= now) && (Until is null || now < Until);
}
