using Approvals.Application.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>
/// The shards that this node hosts, updated every second. The host of a shard does its background work, such as timers and deliveries.
/// </summary>
public sealed class HostedShards(TimeProvider time, ClusterMembers? members = null) : IShards
{
    /// <summary>A shard that no node has named for this long has no live host.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(3);

    /// <summary>For this long the other nodes stand by a new host, because it may die before it has done what waited.</summary>
    private static readonly TimeSpan Probation = TimeSpan.FromSeconds(10);

    private readonly long[] namedAt = [.. Enumerable.Repeat(time.GetTimestamp(), Shard.Count)];

    /// <summary>When a host was found after a silence; null for a shard that always had one.</summary>
    private readonly long?[] foundAt = new long?[Shard.Count];
    private readonly Lock gate = new();
    private volatile IReadOnlyList<short> hosted = [];
    private long moves;

    public event EventHandler? HostedChanged;

    public IReadOnlyList<short> Hosted => hosted;

    /// <summary>Worked out when it is asked for, because nobody names the hosts while the node is dead that knows them all.</summary>
    public IReadOnlyList<short> Unhosted
    {
        get
        {
            lock (gate)
                return [.. Shard.All.Where(shard => IsSilent(shard) || (foundAt[shard] is { } found && time.GetElapsedTime(found) < Probation)).Except(hosted)];
        }
    }

    public bool MayDelayTimers => members?.MayDelayTimers == true;

    /// <summary>How many shards have come to this node or left it since the start.</summary>
    public long Moves => Volatile.Read(ref moves);

    internal void Set(IReadOnlyList<short> now)
    {
        if (hosted.SequenceEqual(now))
            return;
        Interlocked.Add(ref moves, hosted.Except(now).Count() + now.Except(hosted).Count());
        hosted = now;
        HostedChanged?.Invoke(this, EventArgs.Empty);
    }

    /// <summary>Takes the shards that the nodes which answered say they host.</summary>
    internal void SetNamed(IEnumerable<short> named)
    {
        lock (gate)
        {
            foreach (var shard in named)
            {
                if (IsSilent(shard))
                    foundAt[shard] = time.GetTimestamp();
                namedAt[shard] = time.GetTimestamp();
            }
        }
    }

    private bool IsSilent(short shard) => time.GetElapsedTime(namedAt[shard]) > Silence;
}
