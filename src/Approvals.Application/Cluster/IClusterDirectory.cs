using Approvals.Application.Journal;

namespace Approvals.Application.Cluster;

/// <summary>
/// The table by which the nodes on one database find each other and agree on one cluster. It has a row for each start of a node. Ages are measured
/// with the database's clock and never with that of a node.
/// </summary>
/// <remarks>All methods throw <see cref="JournalUnavailableException"/> when the database does not answer.</remarks>
public interface IClusterDirectory
{
    /// <summary>Writes the row of a node that has just started.</summary>
    /// <param name="first">The first heartbeat of the node.</param>
    Task<DirectoryView> RegisterAsync(Heartbeat first, NodeAddress address, CancellationToken cancellationToken);

    /// <summary>
    /// Writes a heartbeat into the row of the node and reads all rows. A row that was deleted is not written again. The row of a node that is gone
    /// does not change either, because an earlier heartbeat can arrive after the last one.
    /// </summary>
    /// <param name="clusterId">The cluster of which the node is a member; null if there is none yet.</param>
    /// <param name="forgetAfter">Rows of other nodes without a heartbeat for this time are deleted.</param>
    Task<DirectoryView> HeartbeatAsync(Heartbeat beat, long? clusterId, TimeSpan forgetAfter, CancellationToken cancellationToken);

    /// <summary>
    /// Makes the node the first member of a new cluster, unless another member that is up had a heartbeat within <paramref name="nodeTimeout"/>. If
    /// several nodes ask at the same time, only one forms a cluster. A database that was down received no heartbeats, so its own start counts as the
    /// last heartbeat of every node. A node without a heartbeat of its own in this time forms none, because then this call itself was held up, and the
    /// others may look silent for the same reason.
    /// </summary>
    Task<DirectoryView> FormAsync(string id, TimeSpan nodeTimeout, CancellationToken cancellationToken);

    /// <summary>
    /// Marks other nodes as removed from the cluster, so that they end when they come back, even if they reach nothing but the database. Nothing is
    /// written if the node <paramref name="id"/> was removed itself, so that one of two nodes that remove each other at the same time stays.
    /// </summary>
    Task<DirectoryView> RemoveAsync(string id, IReadOnlyCollection<NodeAddress> others, CancellationToken cancellationToken);
}
