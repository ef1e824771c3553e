namespace Approvals.Application.Cluster;

/// <summary>The cluster members that this node can reach. A node without a cluster registers none.</summary>
public interface IReachability
{
    /// <summary>Null if the node is not a member.</summary>
    bool? IsReachable(NodeAddress node);
}
