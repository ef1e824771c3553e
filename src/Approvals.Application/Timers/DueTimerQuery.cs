namespace Approvals.Application.Timers;

/// <summary>Which timers to find.</summary>
public sealed record DueTimerQuery
{
    /// <summary>The shards whose timers this node runs in time.</summary>
    public required IReadOnlyList<short> Shards { get; init; }

    /// <summary>In these shards, timers that are due before now plus this time.</summary>
    public required TimeSpan Horizon { get; init; }

    /// <summary>Shards whose timers this node takes only when nobody else runs them.</summary>
    public required IReadOnlyList<short> Others { get; init; }

    /// <summary>In these other shards, timers that have been due for this time.</summary>
    public required TimeSpan Overdue { get; init; }

    /// <summary>
    /// Only timers that are due from this time on. Null for all: that may take long, because PostgreSQL then also reads the timers that have run and that an
    /// old snapshot, such as that of a backup, keeps.
    /// </summary>
    public required DateTimeOffset? From { get; init; }

    /// <summary>The most timers to return. Each shard has an equal part of it.</summary>
    public required int Limit { get; init; }
}
