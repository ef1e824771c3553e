namespace Approvals.Application.Cluster;

/// <summary>What a node reports about itself.</summary>
public sealed record Heartbeat
{
    /// <summary>Identifies this start of the node.</summary>
    public required string Id { get; init; }

    /// <summary>How people and load balancers reach the node; null while it does not listen.</summary>
    public required string? Address { get; init; }

    public required NodeState State { get; init; }

    /// <summary>The version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>The node's clock minus the database's clock, in milliseconds; null if it was not measured yet.</summary>
    public required double? ClockOffsetMs { get; init; }

    public required NodeLoad Load { get; init; }
}
