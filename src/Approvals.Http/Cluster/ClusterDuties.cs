namespace Approvals.Http.Cluster;

/// <summary>The IDs of the nodes that manage the cluster. An ID is null while the node is unknown.</summary>
public sealed record ClusterDuties(string? Leader, string? ShardCoordinator)
{
    public static ClusterDuties None { get; } = new(null, null);
}
