namespace Approvals.Application.Cluster;

/// <summary>The row of one node.</summary>
public sealed record ClusterNode
{
    public required string Id { get; init; }

    public required NodeAddress Address { get; init; }

    public required NodeState State { get; init; }

    /// <summary>The cluster of which the node is a member; null if there is none yet. A greater number was formed later.</summary>
    public required long? ClusterId { get; init; }

    /// <summary>By the database's clock.</summary>
    public required TimeSpan HeartbeatAge { get; init; }

    /// <summary>True if the other nodes removed it from the cluster.</summary>
    public required bool IsRemoved { get; init; }

    /// <summary>True if an operator asked the node to leave.</summary>
    public required bool IsToDrain { get; init; }
}
