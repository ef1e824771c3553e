namespace Approvals.Host.Health;

/// <summary>When a server runs a check.</summary>
/// <param name="Interval">The pause after a run that passed.</param>
public sealed record CheckSchedule(TimeSpan Interval)
{
    public static CheckSchedule Frequent { get; } = new(TimeSpan.FromSeconds(30));

    public static CheckSchedule Occasional { get; } = new(TimeSpan.FromMinutes(5));

    /// <summary>The pause between the end of startup and the first run.</summary>
    public TimeSpan FirstDelay { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The pause after a run that did not pass.</summary>
    public TimeSpan RetryInterval { get; init; } = TimeSpan.FromSeconds(15);

    public TimeSpan TimeLimit { get; init; } = TimeSpan.FromSeconds(15);
}
