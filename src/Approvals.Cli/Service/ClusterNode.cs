namespace Approvals.Cli.Service;

internal sealed record ClusterNode(string Id, string State, string Version, IReadOnlyList<int> Shards)
{
    public string? Address { get; init; }

    public DateTimeOffset StartedAt { get; init; }

    public long HeartbeatAgeMs { get; init; }

    public double? ClockOffsetMs { get; init; }

    public int Armed { get; init; }

    /// <summary>Whether the node that answered reaches it; null when it is not a member of the same cluster.</summary>
    public bool? Reachable { get; init; }
}
