namespace Approvals.Application.Cluster;

/// <summary>One start of a node.</summary>
public sealed record NodeRow
{
    public required string Id { get; init; }

    /// <summary>Where other nodes reach it; null for a service without a cluster.</summary>
    public required NodeAddress? Member { get; init; }

    /// <summary>How people and load balancers reach the node; null while it does not listen.</summary>
    public required string? Address { get; init; }

    public required NodeState State { get; init; }

    public required string Version { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>By the database's clock.</summary>
    public required TimeSpan HeartbeatAge { get; init; }

    /// <summary>The node's clock minus the database's clock, in milliseconds; null if it was not measured yet.</summary>
    public required double? ClockOffsetMs { get; init; }

    public required NodeLoad Load { get; init; }

    /// <summary>The state of the node. Without a heartbeat for <paramref name="nodeTimeout"/> it is <see cref="NodeState.Gone"/>.</summary>
    public NodeState StateAfter(TimeSpan nodeTimeout) => HeartbeatAge >= nodeTimeout ? NodeState.Gone : State;
}
