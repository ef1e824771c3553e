namespace Approvals.Cluster.Tests.History;

/// <summary>Derives from the heartbeats of the nodes which node hosted each shard, and when.</summary>
internal sealed class ShardStays
{
    /// <summary>A node reads its shards once a second, so a heartbeat may list a shard that left this many microseconds earlier.</summary>
    private const long ReportAge = 1_500_000;

    private readonly Dictionary<(string Process, int Shard), ShardStay> open = [];
    private readonly List<ShardStay> ended = [];

    public IEnumerable<ShardStay> All => ended.Concat(open.Values);

    /// <param name="process">The id of the node's row, which changes with every start.</param>
    /// <param name="at">The time of the heartbeat in microseconds since the Unix epoch.</param>
    public void AddHeartbeat(string process, int node, long at, IReadOnlyCollection<int> shards)
    {
        foreach (var (key, stay) in open.Where(entry => entry.Key.Process == process && !shards.Contains(entry.Key.Shard)).ToList())
        {
            open.Remove(key);
            ended.Add(stay);
        }

        foreach (var shard in shards)
            open[(process, shard)] = new ShardStay(shard, node, open.GetValueOrDefault((process, shard))?.From ?? at, at - ReportAge);
    }
}
