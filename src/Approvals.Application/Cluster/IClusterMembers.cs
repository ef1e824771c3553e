namespace Approvals.Application.Cluster;

/// <summary>The cluster members as this node sees them. A node without a cluster registers none.</summary>
public interface IClusterMembers
{
    /// <summary>The member that admits and removes members; null until this node has joined.</summary>
    NodeAddress? Leader { get; }

    /// <summary>The member that assigns shards to nodes; null until this node has joined.</summary>
    NodeAddress? ShardCoordinator { get; }

    /// <summary>Null if the node is not a member.</summary>
    bool? IsReachable(NodeAddress node);
}
