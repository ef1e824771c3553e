using Approvals.Application.Cluster;
using Approvals.Cluster.Tests.History.Checks;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.History;

/// <summary>Tests how the checker judges the lateness of deadlines. The example's deadline is at second 121.</summary>
public sealed class LatenessTests
{
    private const int Host = 1;
    private const int Other = 2;

    [Theory]
    [InlineData(Host, 100, 130, 10)]
    [InlineData(Host, 100, 114.1, 10)]
    [InlineData(Host, 100, 114, 1)]
    [InlineData(Host, 121.5, 130, 10)]
    [InlineData(Host, 122.5, 130, 1)]
    [InlineData(Other, 100, 130, 1)]
    [InlineData(Other, 100, 119, 1)]
    public void Partition_from_the_database_relaxes_the_bound_only_for_the_shards_of_its_node_and_for_seven_more_seconds(int node, double from, double to, int bound)
    {
        var fault = new Fault("partition", At(from), At(to), Halts: false) { CutOffNode = node };
        ShouldHaveBound(bound, example => Hosted(example, 0, 200).Faults.Add(fault));
    }

    [Theory]
    [InlineData(Host, false, 10)]
    [InlineData(Other, false, 1)]
    [InlineData(Host, true, 10)]
    [InlineData(Other, true, 3)]
    public void Reconnection_in_a_settled_cluster_relaxes_the_bound_only_for_the_shards_of_its_node(int node, bool isMoving, int bound) => ShouldHaveBound(bound, example =>
    {
        Hosted(example, 0, 120).Faults.Add(new Fault("partition", At(100), At(119), Halts: false) { CutOffNode = node });
        example.SettledPeriods.Add(new SettledPeriod(At(119), At(150), isMoving));
    });

    [Fact]
    public void Partition_does_not_relax_the_bound_for_a_shard_that_has_left_the_node() => ShouldHaveBound(1, example =>
    {
        Hosted(example, 110, 200).ShardStays.Add(new ShardStay(Shard.Of(example.Id), Other, At(0), At(100)));
        example.Faults.Add(new Fault("partition", At(100), At(130), Halts: false) { CutOffNode = Other });
    });

    [Theory]
    [InlineData(Host, 130, 10)]
    [InlineData(Host, 120, 1)]
    [InlineData(Other, 130, 1)]
    public void Pause_relaxes_the_bound_only_for_the_shards_of_its_node(int node, int to, int bound) =>
        ShouldHaveBound(bound, example => Hosted(example, 0, 200).Faults.Add(new Fault("pause", At(100), At(to), Halts: false) { PausedNode = node }));

    [Theory]
    [InlineData(0, 122, 1)]
    [InlineData(118, 200, 1)]
    [InlineData(119, 200, 3)]
    [InlineData(0, 121.5, 10)]
    [InlineData(122, 200, 10)]
    public void Bound_depends_on_whether_the_shard_stays_in_place(double from, double to, int bound) => ShouldHaveBound(bound, example => Hosted(example, from, to));

    [Theory]
    [InlineData(106, 1)]
    [InlineData(107, 10)]
    public void Database_outage_relaxes_the_bound_for_15_more_seconds(int to, int bound)
    {
        var example = Hosted(TimedOut(TimeSpan.Zero), 0, 200);
        example.Faults.Add(new Fault("database down", At(100), At(to), Halts: true));
        DeadlineCheck.Timers(example.Run()).ShouldHaveSingleItem().Bound.ShouldBe(TimeSpan.FromSeconds(bound));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(199, false)]
    [InlineData(200, true)]
    public void Run_needs_200_deadlines_that_were_judged_against_the_strict_bound(int strict, bool isEnough)
    {
        var timer = StrictTimer(TimeSpan.Zero);
        JudgedTimer[] timers =
        [
            .. Enumerable.Repeat(timer, strict),
            .. Enumerable.Repeat(timer with { Bound = DeadlineBounds.Promised.LateWhileMoving }, 200),
            .. Enumerable.Repeat(timer with { IsDeadline = false }, 200),
        ];
        new LatenessReport(timers, DeadlineBounds.Promised).Breaches()
            .ShouldBe(isEnough ? [] : [$"only {strict} deadlines were judged against the 1 s bound; at least 200 are required"]);
    }

    [Fact]
    public void Report_has_the_distribution_for_each_bound_and_the_latest_deadlines()
    {
        const string Distribution = "100 samples, p50 50.0 ms, p90 90.0 ms, p95 95.0 ms, p99 99.0 ms, max 100.0 ms";
        var timers = Enumerable.Range(1, 100).Select(late => StrictTimer(TimeSpan.FromMilliseconds(late)));

        var lines = new LatenessReport(timers, DeadlineBounds.Promised).Lines().ToList();

        lines[..5].ShouldBe(
        [
            "lateness of deadlines judged against the 1 s bound: " + Distribution,
            "lateness of deadlines judged against the 3 s bound: 0 samples",
            "lateness of deadlines judged against the 10 s bound: 0 samples",
            "  approving timeouts against the strictest bound: 0 samples",
            "  other deadlines against the strictest bound: " + Distribution,
        ]);
        lines[5..].Select(line => line.Split(':')[0]).ShouldBe(Enumerable.Range(0, 10).Select(place => $"  {100 - place} ms late"));
    }

    [Fact]
    public void Latencies_are_printed_for_the_benchmark_unless_nothing_was_measured()
    {
        var latencies = new Latencies(Enumerable.Range(1, 10).Select(seconds => TimeSpan.FromSeconds(seconds)));
        var lines = new List<string>();
        latencies.Print("test", lines.Add);
        Should.Throw<InvalidOperationException>(() => new Latencies([]).Print("test", lines.Add));
        lines.ShouldHaveSingleItem()
            .ShouldBe("Latency of test: 10 samples, p50 5000.0 ms, p90 9000.0 ms, p95 10000.0 ms, p99 10000.0 ms, max 10000.0 ms");
    }

    [Fact]
    public void Stay_ends_before_the_last_heartbeat_that_lists_the_shard_and_does_not_span_a_restart()
    {
        var stays = new ShardStays();
        stays.AddHeartbeat("first", Host, At(0), [7, 8]);
        stays.AddHeartbeat("first", Host, At(10), [7, 8]);
        stays.AddHeartbeat("first", Host, At(11), [7]);
        stays.AddHeartbeat("first", Host, At(20), [7, 8]);
        stays.AddHeartbeat("first", Host, At(30), [7, 8]);
        stays.AddHeartbeat("second", Host, At(40), [7]);
        stays.AddHeartbeat("second", Host, At(50), [7]);
        stays.All.ShouldBe(
            [new(8, Host, At(0), At(8.5)), new(7, Host, At(0), At(28.5)), new(8, Host, At(20), At(28.5)), new(7, Host, At(40), At(48.5))], ignoreOrder: true);
    }

    /// <summary>Checks that a timeout exactly at the bound passes, and that one millisecond more is a breach.</summary>
    private static void ShouldHaveBound(int seconds, Action<RecordedExample> arrange)
    {
        var bound = TimeSpan.FromSeconds(seconds);
        TimedOut(bound).With(arrange).Check().ShouldBeEmpty();
        TimedOut(bound + TimeSpan.FromMilliseconds(1)).With(arrange).Check().ShouldHaveSingleItem().ShouldContain("s late");
    }

    private static JudgedTimer StrictTimer(TimeSpan late) => DeadlineCheck.Timers(Hosted(TimedOut(late), 0, 200).Run()).Single();

    private static RecordedExample TimedOut(TimeSpan late)
    {
        var example = new RecordedExample().Created();
        return example.Decided("rejected", "timeout", at: example.Deadline + late);
    }

    private static RecordedExample Hosted(RecordedExample example, double from, double to) =>
        example.With(_ => example.ShardStays.Add(new ShardStay(Shard.Of(example.Id), Host, At(from), At(to))));

    private static long At(double seconds) => LatenessRules.Microseconds(RecordedExample.Start.AddSeconds(seconds));
}
