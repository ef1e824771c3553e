using Akka.Actor;
using Akka.Cluster;
using Approvals.Application.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>
/// The members of the cluster as this node sees them, and which of them hosts which shard. While they are changing, a command may wait for a shard that
/// has no host at the moment. Load alone never counts as a change.
/// </summary>
public sealed class ClusterMembers(TimeProvider time) : IClusterMembers
{
    /// <summary>The members count as changing for this long after the last event, because shards move and are located in this time.</summary>
    public static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(10);

    /// <summary>A node that has joined can need this long to compile its code, and is slow until then.</summary>
    public static readonly TimeSpan WarmUpTime = TimeSpan.FromMinutes(1);

    private readonly Address?[] owners = new Address?[Shard.Count];
    private volatile View view = new(new Dictionary<UniqueAddress, bool>(), AreAllUp: false, IsConnected: false);
    private volatile bool hasRegionEnded;
    private long changedAt = time.GetTimestamp();

    public bool AreChanging => !view.AreAllUp || hasRegionEnded || time.GetElapsedTime(Volatile.Read(ref changedAt)) < SettleTime;

    /// <summary>True while the host of a shard may run its timers late, so that the other nodes must take them over.</summary>
    public bool MayDelayTimers => AreChanging || (HasSeveral && time.GetElapsedTime(Volatile.Read(ref changedAt)) < WarmUpTime);

    public NodeAddress? Leader { get; internal set; }

    public NodeAddress? ShardCoordinator { get; internal set; }

    public bool HasSeveral => view.Members.Count > 1;

    /// <summary>How many members there are, and how many of them this node cannot reach.</summary>
    public (int All, int Unreachable) Count => (view.Members.Count, view.Members.Values.Count(isReachable => !isReachable));

    /// <summary>
    /// Whether it is useless to ask this shard: its owner is known and unreachable, or this node reaches no shard at all, because it has not joined yet, was
    /// removed, or has handed its shards over.
    /// </summary>
    public bool IsOutOfReach(int shard) => hasRegionEnded || !view.IsConnected || OwnerOf(shard) is { } owner && !view.Reachable.Contains(owner);

    /// <summary>Whether this node reaches the member; null when the node is not a member.</summary>
    public bool? IsReachable(NodeAddress node)
    {
        foreach (var (member, isReachable) in view.Members)
        {
            if (member.Uid == node.Uid && member.Address.ToString() == node.Akka)
                return isReachable;
        }

        return null;
    }

    /// <summary>Replaces what is known of the members after an event.</summary>
    internal void Set(UniqueAddress self, IReadOnlyDictionary<UniqueAddress, MemberStatus> members, IReadOnlySet<UniqueAddress> unreachable)
    {
        // A node is "weakly up" when it joined while some members could not reach each other. It reaches the shards, but not all members are up.
        var isConnected = members.GetValueOrDefault(self, MemberStatus.Removed) is not (MemberStatus.Joining or MemberStatus.Down or MemberStatus.Removed);
        view = new View(
            members.ToDictionary(member => member.Key, member => member.Value != MemberStatus.Down && !unreachable.Contains(member.Key)),
            isConnected && unreachable.Count == 0 && members.Values.All(status => status == MemberStatus.Up),
            isConnected);
        Changed();
    }

    /// <summary>Reports what Akka has not noticed: a lost connection, or a member that does not answer or reach the database.</summary>
    internal void Changed() => Volatile.Write(ref changedAt, time.GetTimestamp());

    internal void RegionEnded() => hasRegionEnded = true;

    /// <summary>The node that hosted the shard when the regions last answered; null when it is not known yet.</summary>
    internal Address? OwnerOf(int shard) => Volatile.Read(ref owners[shard]);

    internal void Owner(int shard, Address owner) => Volatile.Write(ref owners[shard], owner);

    /// <param name="Members">All members, and whether this node reaches them.</param>
    /// <param name="IsConnected">Whether this node takes part in the cluster, so that it can reach shards.</param>
    private sealed record View(IReadOnlyDictionary<UniqueAddress, bool> Members, bool AreAllUp, bool IsConnected)
    {
        public HashSet<Address> Reachable { get; } = [.. Members.Where(member => member.Value).Select(member => member.Key.Address)];
    }
}
