using System.Net;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>
/// Measures throughput with three, two and one node behind HAProxy, when each node has the same CPU quota. The quota stands in for a machine per node,
/// so it must leave enough CPU time for the database and the load generator.
/// </summary>
internal static class ScaleScenario
{
    private const int MaxNodes = 3;
    private const string Routing = "nodes";

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var environment = await BenchEnvironment.StartDatabaseAsync(options, cancellationToken);
        var (nodes, quotas, phases) = (new List<HostProcess>(), new List<CpuQuota>(), new List<Phase>());
        try
        {
            while (nodes.Count < MaxNodes)
                nodes.Add(await environment.StartNodeAsync(environment.ConnectionString, new Dictionary<string, string>(StringComparer.Ordinal) { ["Cluster__DrainDelay"] = "0" }, cancellationToken));
            // Without the quota, because compiling would take minutes with it.
            Report.Progress("warming up");
            await LoadAsync(environment, nodes, options.Connections, options.Warmup, cancellationToken);
            nodes.ForEach(node => quotas.Add(new CpuQuota(node.Id, options.Quota)));
            while (nodes.Count > 0)
            {
                Report.Progress($"nodes: {nodes.Count}");
                await LoadAsync(environment, nodes, options.Connections, options.Seconds / 2, cancellationToken);
                phases.Insert(0, await LoadAsync(environment, nodes, options.Connections, options.Seconds, cancellationToken));
                await nodes[^1].StopAsync(cancellationToken);
                await nodes[^1].DisposeAsync();
                nodes.RemoveAt(nodes.Count - 1);
            }
        }
        finally
        {
            foreach (var node in nodes)
                await node.DisposeAsync();
            quotas.ForEach(quota => quota.Dispose());
        }

        report.Figure("CPU cores for each node", options.Quota);
        foreach (var (index, phase) in phases.Index())
        {
            var name = index == 0 ? "1 node" : $"{index + 1} nodes";
            report.Figure($"{name}: commands per second", phase.CommandsPerSecond);
            report.Figure($"{name}: ratio to one node", phase.CommandsPerSecond / phases[0].CommandsPerSecond);
            report.Figure($"{name}: nodes, processors busy", phase.HostCores);
            phase.Recorder.Print(report, name + ": ");
        }

        return phases.TrueForAll(phase => phase.Recorder.Errors.Count == 0);
    }

    private static async Task<Phase> LoadAsync(BenchEnvironment environment, List<HostProcess> nodes, int connections, int seconds, CancellationToken cancellationToken)
    {
        var routings = new Dictionary<string, (string, IReadOnlyList<IPEndPoint>)>(StringComparer.Ordinal) { [Routing] = (Balancer.ByShard, [.. nodes.Select(node => node.Address)]) };
        await using var balancer = await Balancer.StartAsync(environment.Folder, routings, cancellationToken);
        await environment.WaitUntilSettledAsync(nodes, cancellationToken);
        // HAProxy needs a moment to listen.
        await Task.Delay(TimeSpan.FromMilliseconds(500), cancellationToken);
        using var load = new Load(environment, balancer.Addresses[Routing], [.. nodes.Select(node => node.Id)], connections);
        return await load.RunWithNotificationsAsync(TimeSpan.FromSeconds(seconds), cancellationToken);
    }
}
