using Approvals.Application.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>
/// Detects two groups of running nodes that have the same cluster id but do not know each other. They arise when a node joins through a
/// member that is being removed, and then downs everyone in that member's outdated view. The group with the lowest node id stays.
/// </summary>
/// <param name="limit">How long membership may lag behind the database.</param>
internal sealed class SplitDetector(Node self, TimeSpan limit, TimeProvider time)
{
    private string? stranger;
    private long since;

    /// <param name="isMember">Tells whether an address is in this node's view of the cluster.</param>
    /// <returns>The id of the node whose group this node must rejoin; null if this node can stay.</returns>
    public string? Observe(DirectoryView view, Func<NodeAddress, bool> isMember)
    {
        var lowest = view.Contacts(self.NodeTimeout).MinBy(node => node.Id, StringComparer.Ordinal);
        var found = lowest is not null && string.CompareOrdinal(lowest.Id, self.Id) < 0 && !isMember(lowest.Address) ? lowest.Id : null;
        if (found != stranger)
        {
            stranger = found;
            since = time.GetTimestamp();
        }

        return time.GetElapsedTime(since) > limit ? stranger : null;
    }
}
