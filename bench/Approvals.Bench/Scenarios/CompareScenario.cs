using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>
/// The load of <see cref="ApiScenario"/> for this host and for others, each with a database of its own. Because the speed of a shared machine drifts from
/// minute to minute, all are started and warmed up first, and then take turns of a few seconds.
/// </summary>
internal static class CompareScenario
{
    private const string AllocatedBytes = "dotnet_gc_heap_total_allocated";
    private const string PauseSeconds = "dotnet_gc_pause_time";
    private const int WarmUpConnections = 64;

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        var candidates = new List<Candidate>();
        var warmUp = TimeSpan.FromSeconds(options.Warmup);
        var turn = TimeSpan.FromSeconds(options.Seconds);
        try
        {
            foreach (var (name, host) in options.OtherHosts.Select(NameAndPath).Prepend(("ours", options.HostAssembly)))
            {
                var environment = await BenchEnvironment.StartAsync(options with { HostAssembly = host }, cancellationToken);
                candidates.Add(new Candidate(name, environment));
                // A few connections would need minutes to make the code hot.
                foreach (var connections in new[] { Math.Max(options.Connections, WarmUpConnections), options.Connections }.Distinct())
                {
                    await CompilerWarmUp.Default.RunAsync(
                        name, [environment.Host], warmUp, length => LoadAsync(environment, connections, length), cancellationToken);
                }
            }

            if (options.Statements)
                await StatementCosts.StartAsync(candidates[0].Environment.Postgres, cancellationToken);
            for (var round = 1; round <= options.Pairs; round++)
            {
                Report.Progress($"round {round} of {options.Pairs}");
                // The order alternates, because a database still writes to disk after its turn.
                foreach (var candidate in round % 2 == 1 ? candidates : Enumerable.Reverse(candidates))
                    await candidate.TakeTurnAsync(() => LoadAsync(candidate.Environment, options.Connections, turn), cancellationToken);
            }

            candidates.ForEach(candidate => Print(report, candidate, candidates[0]));
            var (ours, commands) = (candidates[0].Environment, candidates[0].Phases.Sum(phase => phase.Commands));
            if (options.Statements)
                await StatementCosts.PrintAsync(ours.Postgres, report, commands, cancellationToken);
            report.Chart = Chart.Bars(
                "Throughput", "Commands per second", [.. candidates.Select((candidate, index) => (index == 0 ? "Approvals" : candidate.Name, candidate.CommandsPerSecond))]);
            return candidates.SelectMany(candidate => candidate.Phases).All(phase => phase.Recorder.Errors.Count == 0);
        }
        finally
        {
            foreach (var candidate in candidates)
                await candidate.Environment.DisposeAsync();
        }

        // With new connections, because a host closes those that are idle while the others have their turns.
        async Task<Phase> LoadAsync(BenchEnvironment environment, int connections, TimeSpan length)
        {
            using var load = new Load(environment, connections);
            return await load.RunWithNotificationsAsync(length, cancellationToken);
        }
    }

    public static (string Name, string? Path) NameAndPath(string argument) =>
        argument.Split('=', 2) is [var name, var path] && !File.Exists(argument) ? (name, path) : (argument, argument);

    private static void Print(Report report, Candidate candidate, Candidate ours)
    {
        var (name, phases, host) = (candidate.Name, candidate.Phases, candidate.Environment.Host.Id);
        var commands = phases.Sum(phase => phase.Commands);
        var seconds = phases.Sum(phase => phase.Seconds + phase.OutboxSeconds);
        Recorder.Sum(phases.Select(phase => phase.Recorder)).Print(report, name + ": ");
        report.Figure($"{name}: median commands per second", candidate.CommandsPerSecond);
        report.Figure($"{name}: host, processor ms per command", MillisecondsPerCommand(phase => phase.HostCores));
        report.Figure($"{name}: database, processor ms per command", MillisecondsPerCommand(phase => phase.DatabaseCores));
        report.Figure($"{name}: allocated per command", candidate.Growth[AllocatedBytes] / commands / 1000, "KB");
        report.Figure($"{name}: paused by the collector", candidate.Growth[PauseSeconds] * 100 / seconds, "%");
        report.Figure($"{name}: compiler busy", candidate.Growth[CompilerWarmUp.CompilerSeconds] * 100 / seconds, "%");
        report.Figure($"{name}: outbox empty after, longest", phases.Max(phase => phase.OutboxSeconds), "s");
        report.Figure($"{name}: anonymous memory now", ProcessFigures.AnonymousMiB(host), "MiB");
        report.Figure($"{name}: resident memory now", ProcessFigures.ResidentMiB(host), "MiB");
        report.Figure($"{name}: resident memory at most", ProcessFigures.PeakResidentMiB(host), "MiB");
        if (candidate == ours)
            return;
        var ratios = ours.Phases.Zip(phases, (own, other) => own.CommandsPerSecond / Math.Max(other.CommandsPerSecond, 1)).ToList();
        report.Figure($"{name}: ours to this, median of the rounds", Statistic.Median(ratios));
        report.Figure($"{name}: ours to this, lowest", ratios.Min());
        report.Figure($"{name}: ours to this, highest", ratios.Max());
        var cpuRatios = ours.Phases.Zip(phases, (own, other) => own.HostSecondsPerCommand / Math.Max(other.HostSecondsPerCommand, 1e-9));
        report.Figure($"{name}: ours to this, host processor time per command", Statistic.Median(cpuRatios));

        double MillisecondsPerCommand(Func<Phase, double> cores) => Statistic.Median(phases.Select(phase => cores(phase) * 1000 / Math.Max(phase.CommandsPerSecond, 1)));
    }

    private sealed record Candidate(string Name, BenchEnvironment Environment)
    {
        public List<Phase> Phases { get; } = [];

        /// <summary>How much each of the server's metrics has grown during its turns.</summary>
        public Dictionary<string, double> Growth { get; } = new(StringComparer.Ordinal);

        public double CommandsPerSecond => Statistic.Median(Phases.Select(phase => phase.CommandsPerSecond));

        public async Task TakeTurnAsync(Func<Task<Phase>> load, CancellationToken cancellationToken)
        {
            var before = await HostMetrics.ReadAsync(Environment.Host, cancellationToken);
            Phases.Add(await load());
            var after = await HostMetrics.ReadAsync(Environment.Host, cancellationToken);
            foreach (var metric in (string[])[AllocatedBytes, PauseSeconds, CompilerWarmUp.CompilerSeconds])
                Growth[metric] = Growth.GetValueOrDefault(metric) + after.Sum(metric) - before.Sum(metric);
        }
    }
}
