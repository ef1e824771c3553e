namespace Approvals.Application.Cluster;

/// <summary>
/// The shards whose background work (timers, deliveries, reconciling) this node does. This only distributes work: if two nodes both believe that they
/// host a shard, they do some of it twice, and the database accepts only one result.
/// </summary>
public interface IShards
{
    /// <summary>Raised after <see cref="Hosted"/> has changed. An implementation whose shards never change can omit it.</summary>
    event EventHandler? HostedChanged
    {
        add { }
        remove { }
    }

    /// <summary>In ascending order. Read it again for every round of work, because it changes.</summary>
    IReadOnlyList<short> Hosted { get; }

    /// <summary>The shards that no live node hosts, as far as this node knows.</summary>
    IReadOnlyList<short> Unhosted { get; }

    /// <summary>
    /// True during and soon after a change of the cluster membership. A shard may then have no host before <see cref="Unhosted"/> lists it,
    /// or a host that is still slow.
    /// </summary>
    bool MayDelayTimers => false;
}
