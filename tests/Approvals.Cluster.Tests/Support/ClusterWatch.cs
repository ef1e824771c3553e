using System.Diagnostics;
using System.Text.Json;
using Approvals.Application.Cluster;
using Approvals.Cluster.Tests.History;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Support;

/// <summary>Reads the state of the cluster from every node.</summary>
internal sealed class ClusterWatch(TestCluster cluster)
{
    private static readonly Person Operator = Person.Of("olga@example.com", "operator");
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// The time after which a cluster that is not settled counts as broken. The service promises no time for this. A node may need three starts: after
    /// the fault, after it was removed from the cluster, and after that cluster was given up.
    /// </summary>
    private static readonly TimeSpan Healing = TimeSpan.FromSeconds(90);

    /// <summary>
    /// The maximum age of the reported shards. A node reads once a second which shards it hosts, and reports them with its next heartbeat, at most
    /// one second later.
    /// </summary>
    private static readonly TimeSpan ShardReportAge = TimeSpan.FromSeconds(2.5);

    /// <summary>Returns when every node reports that all nodes are up and reach each other.</summary>
    public async Task WholeAsync()
    {
        var watch = Stopwatch.StartNew();
        using var pause = new PeriodicTimer(Interval);
        while ((await ReadAsync()).Disturbance is { } disturbance)
        {
            ThrowIfBroken(watch.Elapsed, disturbance);
            await pause.WaitForNextTickAsync();
        }
    }

    /// <summary>
    /// Returns when every node has reported for <paramref name="settledFor"/> that all nodes are up and reach each other, and records this period in
    /// the history.
    /// </summary>
    /// <returns>The time until the settled period began.</returns>
    public async Task<TimeSpan> SettledAsync(TimeSpan settledFor, Recorder recorder)
    {
        var watch = Stopwatch.StartNew();
        var settledSince = watch.Elapsed;
        var (placement, placedSince) = ("", recorder.Now);
        using var pause = new PeriodicTimer(Interval);
        while (watch.Elapsed - settledSince < settledFor)
        {
            var (disturbance, seen) = await ReadAsync();
            if (disturbance is not null)
            {
                ThrowIfBroken(watch.Elapsed, disturbance);
                settledSince = watch.Elapsed;
            }

            if (disturbance is not null || seen != placement)
                (placement, placedSince) = (seen, recorder.Now);
            await pause.WaitForNextTickAsync();
        }

        var until = recorder.Now - (long)ShardReportAge.TotalMicroseconds;
        if (placement.Length > 0 && until > placedSince)
            recorder.Note(new SettledPeriod(placedSince, until, IsMoving: false));
        return settledSince;
    }

    /// <summary>
    /// The node that runs the shard coordinator, which is the oldest member. The result is valid only for a whole cluster whose nodes were started one at
    /// a time, because only then do nodes join in the order of their starts.
    /// </summary>
    public async Task<TestNode> CoordinatorAsync() => NodeOf((await MembersAsync()).MinBy(member => member.GetProperty("startedAt").GetDateTimeOffset()));

    /// <summary>Waits until the node hosts shards. A node that has just joined gets them only when the cluster rebalances.</summary>
    public Task HostsShardsAsync(TestNode node) => Eventually.Async(
        async () => (await MembersAsync()).Any(member => NodeOf(member) == node && member.GetProperty("shards").GetArrayLength() > 0), Healing, $"node {node.Number} hosts no shards");

    private async Task<IEnumerable<JsonElement>> MembersAsync() =>
        (await Operator.GetAsync(cluster.Nodes[0].Host.Client, "/api/cluster")).Body!.Value.GetProperty("nodes").EnumerateArray().Where(IsWhole);

    private TestNode NodeOf(JsonElement member) => cluster.NodeAt(member.GetProperty("address").GetString()!);

    private static void ThrowIfBroken(TimeSpan elapsed, string disturbance)
    {
        if (elapsed > Healing)
            throw new TimeoutException($"The cluster is not whole after {elapsed.TotalSeconds:0} s: {disturbance}");
    }

    /// <summary>
    /// The reason why the cluster is not settled, or null, and the host of each shard. The hosts are empty if a shard has no host or two hosts.
    /// </summary>
    private async Task<(string? Disturbance, string Placement)> ReadAsync()
    {
        var seen = await Task.WhenAll(cluster.Nodes.Select(ReadAsync));
        return (seen.FirstOrDefault(reading => reading.Disturbance is not null).Disturbance, seen[0].Placement);
    }

    private async Task<(string? Disturbance, string Placement)> ReadAsync(TestNode node)
    {
        if (node.Host.Crash is { } crash)
            throw new InvalidOperationException(crash);
        try
        {
            using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(2));
            var answer = await Operator.GetAsync(node.Host.Client, "/api/cluster", patience.Token);
            if (answer.Status != 200)
                return ($"node {node.Number} answers with {answer.Status}", "");
            var members = answer.Body!.Value.GetProperty("nodes").EnumerateArray().Where(member => member.GetProperty("state").GetString() != "gone").ToList();
            return members.Count == cluster.Nodes.Count && members.TrueForAll(IsWhole)
                ? (null, PlacementOf(members))
                : ($"node {node.Number} sees {string.Join(", ", members.Select(Text))}", "");
        }
        catch (Exception silent) when (silent is HttpRequestException or OperationCanceledException)
        {
            return ($"node {node.Number} does not answer", "");
        }
    }

    private static bool IsWhole(JsonElement member) => member.GetProperty("state").GetString() == "up" && member.GetProperty("reachable").ValueKind == JsonValueKind.True;

    private static string PlacementOf(IReadOnlyList<JsonElement> members)
    {
        var hosted = members.SelectMany(member => member.GetProperty("shards").EnumerateArray().Select(shard => (Shard: shard.GetInt32(), Host: member.GetProperty("id").GetString()))).Order().ToList();
        return hosted.Select(shard => shard.Shard).SequenceEqual(Enumerable.Range(0, Shard.Count)) ? string.Join(' ', hosted) : "";
    }

    private static string Text(JsonElement member) => $"{member.GetProperty("address")} {member.GetProperty("state")}, reachable: {member.GetProperty("reachable")}";
}
