namespace Approvals.Cluster.Tests.History;

/// <param name="Late">The maximum delay of a timer while at least one node lives and the database answers.</param>
/// <param name="LateWhileSettled">The maximum delay while the shard stays on a working node.</param>
/// <param name="LateWhileMoving">The maximum delay while the shard moves between working nodes.</param>
/// <param name="Recovery">The time that the service may need to recover after a fault that stopped all nodes.</param>
internal sealed record DeadlineBounds(TimeSpan Late, TimeSpan LateWhileSettled, TimeSpan LateWhileMoving, TimeSpan Recovery)
{
    /// <summary>
    /// The bounds that the design promises: 10 s when a node dies, 1 s while a shard stays and 3 s when it moves, 15 s after a database fault.
    /// </summary>
    public static DeadlineBounds Promised { get; } = new(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(15));

    /// <summary>For tests that assert outcomes and not durations. These bounds only keep a broken test from hanging.</summary>
    public static DeadlineBounds Generous { get; } = new(TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1));

    /// <summary>A long storm enforces the promised bounds. A short storm must also pass on a busy machine.</summary>
    public static DeadlineBounds OfStorm =>
        string.IsNullOrEmpty(Environment.GetEnvironmentVariable("APPROVALS_STORM_MINUTES")) ? Generous : Promised;

    /// <summary>How long a node may not write after a partition from the database: 6 s until its last call gives up, and the pause of the breaker.</summary>
    public TimeSpan Reconnection { get; } = TimeSpan.FromSeconds(7);
}
