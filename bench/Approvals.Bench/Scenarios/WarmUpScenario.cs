using System.Diagnostics;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>Restarts a host on an existing database, puts it under full load as soon as it is ready, and measures its throughput second by second.</summary>
internal static class WarmUpScenario
{
    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var environment = await BenchEnvironment.StartAsync(options, cancellationToken);
        // The first start creates the schema, and its load registers the users and warms up the load generator.
        using (var first = new Load(environment, options.Connections))
            await first.RunWithNotificationsAsync(TimeSpan.FromSeconds(Math.Min(options.Warmup, 5)), cancellationToken);
        var ready = new List<double>();
        for (var start = 0; start < options.Pairs; start++)
        {
            await environment.Host.StopAsync(cancellationToken);
            await environment.Host.DisposeAsync();
            await environment.StartHostAsync(cancellationToken, new Dictionary<string, string>(StringComparer.Ordinal) { ["Cluster__DrainDelay"] = "0" });
            ready.Add(environment.Host.StartedIn.TotalSeconds);
        }

        using var load = new Load(environment, options.Connections);
        var seconds = new List<(double End, Phase Phase)>();
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed.TotalSeconds < options.Warmup + options.Seconds)
        {
            var phase = await load.RunAsync(TimeSpan.FromSeconds(1), cancellationToken);
            seconds.Add((clock.Elapsed.TotalSeconds, phase));
        }

        var warm = RateBetween(options.Warmup, double.MaxValue);
        report.Figure("start to ready, median", Statistic.Median(ready), "s");
        report.Figure("start to ready, longest", ready.Max(), "s");
        report.Figure("warm commands per second", warm);
        foreach (var (from, to) in new[] { (0, 5), (5, 10), (10, 15), (15, 20), (20, 25), (25, 30) })
            report.Figure($"share of the warm rate, seconds {from} to {to}", RateBetween(from, to) / warm);
        var all = Recorder.Sum(seconds.Select(second => second.Phase.Recorder));
        all.Print(report);
        report.Chart = Chart.Line(
            "Throughput after a restart", "Seconds since the node was ready", "Commands per second", seconds.Select(second => (second.End, second.Phase.CommandsPerSecond)));
        return all.Errors.Count == 0;

        // A phase counts for the period that contains its middle.
        double RateBetween(double from, double to)
        {
            var phases = seconds.Where(second => second.End - (second.Phase.Seconds / 2) is var middle && middle >= from && middle < to).Select(second => second.Phase).ToList();
            return phases.Count == 0 ? 0 : phases.Sum(phase => phase.Commands) / phases.Sum(phase => phase.Seconds);
        }
    }
}
