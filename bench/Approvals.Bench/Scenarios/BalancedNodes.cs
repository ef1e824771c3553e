using System.Net;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>The nodes behind one port of the load balancer, and the measurements of their turns.</summary>
internal sealed class BalancedNodes(
    string name, BenchEnvironment environment, IPEndPoint address, List<HostProcess> nodes, string database, int connectionsPerNode)
{
    private const string CompilerSeconds = CompilerWarmUp.CompilerSeconds;
    private const string PauseSeconds = "dotnet_gc_pause_time";
    private const string Commits = "approvals_commits_total";
    private const string Conflicts = "approvals_version_conflicts_total";
    private const string StandIns = "approvals_commands_by_stand_in_total";

    private readonly List<Phase> turns = [];
    private readonly Dictionary<string, double> growth = new(StringComparer.Ordinal);
    private long periods;
    private long throttledPeriods;

    public Recorder Recorder => Recorder.Sum(turns.Select(turn => turn.Recorder));

    public double Commands => turns.Sum(turn => turn.Commands);

    private double NodeMillisecondsPerCommand => turns.Sum(turn => turn.HostCores * turn.Seconds) * 1000 / Commands;

    public Task WarmUpAsync(TimeSpan usual, CancellationToken cancellationToken) =>
        CompilerWarmUp.BeforeNodeQuota.RunAsync(name, nodes, usual, length => LoadAsync(length, cancellationToken), cancellationToken);

    /// <param name="quotas">Empty if the nodes have no quotas.</param>
    public async Task TakeTurnAsync(TimeSpan length, Dictionary<HostProcess, CpuQuota> quotas, CancellationToken cancellationToken)
    {
        var ownQuotas = nodes.Where(quotas.ContainsKey).Select(node => quotas[node]).ToList();
        var before = await ReadMetricsAsync(cancellationToken);
        periods -= ownQuotas.Sum(quota => quota.Periods);
        throttledPeriods -= ownQuotas.Sum(quota => quota.ThrottledPeriods);
        turns.Add(await LoadAsync(length, cancellationToken));
        periods += ownQuotas.Sum(quota => quota.Periods);
        throttledPeriods += ownQuotas.Sum(quota => quota.ThrottledPeriods);
        var after = await ReadMetricsAsync(cancellationToken);
        foreach (var metric in (string[])[CompilerSeconds, PauseSeconds, Commits, Conflicts, StandIns])
            growth[metric] = growth.GetValueOrDefault(metric) + after.Sum(node => node.Sum(metric)) - before.Sum(node => node.Sum(metric));
    }

    public void Print(Report report, BalancedNodes baseline)
    {
        var ratios = turns.Zip(baseline.turns, (own, other) => own.CommandsPerSecond / Math.Max(other.CommandsPerSecond, 1)).ToList();
        var databaseSeconds = turns.Sum(turn => turn.DatabaseCores * turn.Seconds);
        var nodeSeconds = turns.Sum(turn => turn.Seconds + turn.OutboxSeconds) * nodes.Count;
        Recorder.Print(report, name + ": ");
        Figure("median commands per second", Statistic.Median(turns.Select(turn => turn.CommandsPerSecond)));
        Figure("throughput relative to one node", Statistic.Median(ratios));
        Figure("throughput relative to one node, lowest", ratios.Min());
        Figure("throughput relative to one node, highest", ratios.Max());
        Figure("nodes, processor ms per command", NodeMillisecondsPerCommand);
        Figure("nodes, processor time relative to one node", NodeMillisecondsPerCommand / baseline.NodeMillisecondsPerCommand);
        Figure("database, processor ms per command", databaseSeconds * 1000 / Commands);
        Figure("outbox empty after, longest", turns.Max(turn => turn.OutboxSeconds), "s");
        Figure("version conflicts per 100 commits", growth[Conflicts] * 100 / Math.Max(growth[Commits], 1));
        Figure("commands handled by stand-ins", growth[StandIns]);
        Figure("paused by the collector", growth[PauseSeconds] * 100 / nodeSeconds, "%");
        Figure("compiler busy", growth[CompilerSeconds] * 100 / nodeSeconds, "%");
        if (periods > 0)
            Figure("throttled periods", throttledPeriods * 100d / periods, "%");

        void Figure(string figure, double value, string unit = "") => report.Figure($"{name}: {figure}", value, unit);
    }

    /// <summary>Opens new connections, because idle ones are closed during the other turns.</summary>
    private async Task<Phase> LoadAsync(TimeSpan length, CancellationToken cancellationToken)
    {
        using var load = new Load(environment, address, [.. nodes.Select(node => node.Id)], connectionsPerNode * nodes.Count);
        return await load.RunWithNotificationsAsync(length, cancellationToken, database);
    }

    private Task<HostMetrics[]> ReadMetricsAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(nodes.Select(node => HostMetrics.ReadAsync(node, cancellationToken)));
}
