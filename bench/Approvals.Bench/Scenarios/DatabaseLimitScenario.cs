using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>Finds the load at which PostgreSQL is the limit. The database gets a CPU quota, and the node has CPU time to spare.</summary>
internal static class DatabaseLimitScenario
{
    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        CpuQuota? quota = null;
        var environment = await BenchEnvironment.StartAsync(options, cancellationToken);
        try
        {
            var warmUp = TimeSpan.FromSeconds(options.Warmup);
            await CompilerWarmUp.Default.RunAsync("node", [environment.Host], warmUp, LoadAsync, cancellationToken);
            quota = new CpuQuota(environment.Postgres.ProcessId, options.Quota);
            var turns = new Dictionary<double, List<Phase>> { [options.Quota / 2] = [], [options.Quota] = [] };
            for (var round = 1; round <= options.Pairs; round++)
            {
                Report.Progress($"round {round} of {options.Pairs}");
                foreach (var (cores, phases) in turns)
                {
                    quota.Set(cores);
                    phases.Add(await LoadAsync(TimeSpan.FromSeconds(options.Seconds)));
                }
            }

            foreach (var (cores, phases) in turns)
                Print(report, cores, phases);
            return turns.Values.SelectMany(phases => phases).All(phase => phase.Recorder.Errors.Count == 0);
        }
        finally
        {
            await environment.DisposeAsync();
            quota?.Dispose();
        }

        async Task<Phase> LoadAsync(TimeSpan length)
        {
            using var load = new Load(environment, options.Connections);
            return await load.RunWithNotificationsAsync(length, cancellationToken);
        }
    }

    /// <summary>The time includes the notifications that were still waiting after the last response.</summary>
    private static void Print(Report report, double cores, List<Phase> phases)
    {
        var name = FormattableString.Invariant($"database with {cores} cores");
        var seconds = phases.Sum(phase => phase.Seconds + phase.OutboxSeconds);
        var rate = phases.Sum(phase => phase.Commands) / seconds;
        var databaseCores = phases.Sum(phase => phase.DatabaseCores * phase.Seconds) / seconds;
        Recorder.Sum(phases.Select(phase => phase.Recorder)).Print(report, name + ": ");
        report.Figure($"{name}: commands per second", rate);
        report.Figure($"{name}: commands per second and database core", rate / cores);
        report.Figure($"{name}: share of the quota used", databaseCores * 100 / cores, "%");
        report.Figure($"{name}: node, cores used", phases.Sum(phase => phase.HostCores * phase.Seconds) / seconds);
    }
}
