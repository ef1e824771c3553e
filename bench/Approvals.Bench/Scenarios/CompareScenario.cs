using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>
/// The load of <see cref="ApiScenario"/> for this host and for others, each with a database of its own. Because the speed of a shared machine drifts from
/// minute to minute, all are started and warmed up first, and then take turns of a few seconds.
/// </summary>
internal static class CompareScenario
{
    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        var candidates = new List<Candidate>();
        try
        {
            foreach (var host in options.OtherHosts.Prepend(options.HostAssembly))
            {
                var environment = await BenchEnvironment.StartAsync(options with { HostAssembly = host }, cancellationToken);
                candidates.Add(new Candidate(candidates.Count == 0 ? "ours" : host!, environment));
                Report.Progress($"warming up {candidates[^1].Name}");
                await LoadAsync(environment, options.Warmup);
            }

            for (var round = 1; round <= options.Pairs; round++)
            {
                Report.Progress($"round {round} of {options.Pairs}");
                foreach (var candidate in candidates)
                    candidate.Phases.Add(await LoadAsync(candidate.Environment, options.Seconds));
            }

            candidates.ForEach(candidate => Print(report, candidate, candidates[0]));
            return candidates.SelectMany(candidate => candidate.Phases).All(phase => phase.Recorder.Errors.Count == 0);
        }
        finally
        {
            foreach (var candidate in candidates)
                await candidate.Environment.DisposeAsync();
        }

        // With new connections, because a host closes those that are idle while the others have their turns.
        async Task<Phase> LoadAsync(BenchEnvironment environment, int seconds)
        {
            using var load = new Load(environment, options.Connections);
            return await load.RunAsync(TimeSpan.FromSeconds(seconds), cancellationToken);
        }
    }

    private static void Print(Report report, Candidate candidate, Candidate ours)
    {
        var (name, phases, host) = (candidate.Name, candidate.Phases, candidate.Environment.Host.Id);
        Recorder.Sum(phases.Select(phase => phase.Recorder)).Print(report, name + ": ");
        report.Figure($"{name}: median commands per second", Statistic.Median(phases.Select(phase => phase.CommandsPerSecond)));
        report.Figure($"{name}: host, processor ms per command", MillisecondsPerCommand(phase => phase.HostCores));
        report.Figure($"{name}: database, processor ms per command", MillisecondsPerCommand(phase => phase.DatabaseCores));
        report.Figure($"{name}: resident memory now", ProcessFigures.ResidentMiB(host), "MiB");
        report.Figure($"{name}: resident memory at most", ProcessFigures.PeakResidentMiB(host), "MiB");
        if (candidate == ours)
            return;
        var ratios = ours.Phases.Zip(phases, (own, other) => own.CommandsPerSecond / Math.Max(other.CommandsPerSecond, 1)).ToList();
        report.Figure($"{name}: ours to this, median of the rounds", Statistic.Median(ratios));
        report.Figure($"{name}: ours to this, lowest", ratios.Min());
        report.Figure($"{name}: ours to this, highest", ratios.Max());

        double MillisecondsPerCommand(Func<Phase, double> cores) => Statistic.Median(phases.Select(phase => cores(phase) * 1000 / Math.Max(phase.CommandsPerSecond, 1)));
    }

    private sealed record Candidate(string Name, BenchEnvironment Environment)
    {
        public List<Phase> Phases { get; } = [];
    }
}
