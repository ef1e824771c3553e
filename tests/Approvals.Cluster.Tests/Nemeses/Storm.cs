using System.Globalization;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Nemeses;

/// <summary>Causes the faults of the storm, in an order that depends on a seed.</summary>
internal static class Storm
{
    /// <summary>Only faults whose name contains this text are caused. Empty for all faults.</summary>
    private static readonly string Only = Environment.GetEnvironmentVariable("APPROVALS_STORM_ONLY") ?? "";

    /// <summary>The time limit; null to cause each fault of the plan once.</summary>
    public static int? Minutes { get; } =
        int.TryParse(Environment.GetEnvironmentVariable("APPROVALS_STORM_MINUTES"), CultureInfo.InvariantCulture, out var set) ? set : null;

    public static async Task RunAsync(TestCluster cluster, Recorder recorder, FaultTally tally, int seed)
    {
        using var time = new CancellationTokenSource();
        if (Minutes is { } minutes)
            time.CancelAfter(TimeSpan.FromMinutes(minutes));
        await new FaultRounds(cluster, recorder, tally, new Random(seed)).RunAsync(Plan(new Random(seed + 1)), time.Token);
    }

    /// <summary>Takes about a minute. There is no time limit, so that a slow machine causes the same faults.</summary>
    public static Task RunOneMinuteAsync(TestCluster cluster, Recorder recorder, FaultTally tally, int seed)
    {
        var random = new Random(seed);
        Nemesis[] plan =
        [
            NodeFaults.Kill, NodeFaults.Pause(5), NodeFaults.ClockStep, DatabaseFaults.Crash,
            NetworkFaults.PartitionsFromDatabase[0], NetworkFaults.PartitionsOfNodes[0],
        ];
        return new FaultRounds(cluster, recorder, tally, random).RunAsync(Shuffled(random, plan), CancellationToken.None);
    }

    /// <summary>The long form contains the faults that docs/contribute/testing.md requires. It ends earlier if its time is over.</summary>
    private static IEnumerable<Nemesis> Plan(Random random)
    {
        Nemesis[] round =
        [
            .. Enumerable.Repeat(NodeFaults.Kill, 22), .. Enumerable.Repeat(NodeFaults.Pause(5), 5),
            NodeFaults.Pause(30), NodeFaults.ClockStep,
            .. NetworkFaults.PartitionsFromDatabase, .. NetworkFaults.PartitionsFromDatabase, .. NetworkFaults.PartitionsOfNodes,
            NetworkFaults.Reset, .. Enumerable.Repeat(DatabaseFaults.Crash, 4), DatabaseFaults.Hang(3), NodeFaults.Restart,
        ];
        if (Minutes is null)
            round = [.. round, .. Enumerable.Repeat(NodeFaults.Kill, 8), .. Enumerable.Repeat(NodeFaults.Pause(5), 4)];
        round = [.. round.Where(nemesis => nemesis.Name.Contains(Only, StringComparison.Ordinal))];
        return Minutes is null ? Shuffled(random, round) : Enumerable.Range(0, 10).SelectMany(_ => Shuffled(random, [.. round]));
    }

    private static Nemesis[] Shuffled(Random random, Nemesis[] nemeses)
    {
        random.Shuffle(nemeses);
        return nemeses;
    }
}
