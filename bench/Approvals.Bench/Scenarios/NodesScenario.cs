using System.Net;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>
/// Compares three nodes with one node behind HAProxy, on one database server and the same processors. The scenario measures the cost of more nodes
/// without more processors. It also measures how often a commit fails because another node wrote first, with round-robin routing and with routing by
/// approval.
/// </summary>
internal static class NodesScenario
{
    private const string One = "one", RoundRobin = "round_robin", ByApproval = "by_approval";

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var environment = await BenchEnvironment.StartDatabaseAsync(options, cancellationToken);
        var nodes = new List<HostProcess>();
        try
        {
            nodes.Add(await environment.StartNodeAsync(environment.Postgres.ConnectionString("approvals"), null, cancellationToken));
            for (var i = 0; i < 3; i++)
                nodes.Add(await environment.StartNodeAsync(environment.Postgres.ConnectionString("nodes"), null, cancellationToken));
            var three = nodes.Skip(1).ToList();
            IReadOnlyList<IPEndPoint> addresses = [.. three.Select(node => node.Address)];
            await using var balancer = await Balancer.StartAsync(
                environment.Folder,
                new Dictionary<string, (string, IReadOnlyList<IPEndPoint>)>(StringComparer.Ordinal)
                {
                    [One] = ("balance roundrobin", [nodes[0].Address]),
                    [RoundRobin] = ("balance roundrobin", addresses),
                    [ByApproval] = (Balancer.ByShard, addresses),
                },
                cancellationToken);
            return await MeasureAsync(options, report, environment, balancer, nodes, cancellationToken);
        }
        finally
        {
            foreach (var node in nodes)
                await node.DisposeAsync();
        }
    }

    private static async Task<bool> MeasureAsync(
        BenchOptions options, Report report, BenchEnvironment environment, Balancer balancer, List<HostProcess> nodes, CancellationToken cancellationToken)
    {
        var three = nodes.Skip(1).ToList();
        var routings = new Dictionary<string, Routing>(StringComparer.Ordinal)
        {
            [One] = new(new Load(environment, balancer.Addresses[One], [nodes[0].Id], options.Connections), [nodes[0]], "approvals"),
            [RoundRobin] = new(new Load(environment, balancer.Addresses[RoundRobin], [.. three.Select(node => node.Id)], options.Connections), three, "nodes"),
            [ByApproval] = new(new Load(environment, balancer.Addresses[ByApproval], [.. three.Select(node => node.Id)], options.Connections), three, "nodes"),
        };
        await environment.WaitUntilSettledAsync(three, cancellationToken);
        foreach (var routing in routings.Values)
            await routing.WarmUpAsync(options, cancellationToken);
        if (options.Statements)
            await StatementCosts.StartAsync(environment.Postgres, cancellationToken);
        var roundRobin = new List<Pair>();
        var hashed = new List<double>();
        for (var i = 0; i < options.Pairs; i++)
        {
            var alone = await routings[One].RunAsync(options, cancellationToken);
            var spread = await routings[RoundRobin].RunAsync(options, cancellationToken);
            var located = await routings[ByApproval].RunAsync(options, cancellationToken);
            roundRobin.Add(new Pair(Math.Round(alone), Math.Round(spread)));
            hashed.Add(alone > 0 ? located / alone : 0);
        }

        report.Pairs(roundRobin);
        report.Figure("by approval: ratio to one node, median", Statistic.Median(hashed));
        foreach (var (name, routing) in routings)
        {
            routing.Recorder.Print(report, name + ": ");
            report.Figure($"{name}: version conflicts per 100 commits", routing.Commits > 0 ? routing.Conflicts * 100 / routing.Commits : 0);
            report.Figure($"{name}: nodes, processor ms per command", routing.HostSeconds * 1000 / routing.Commands);
            report.Figure($"{name}: nodes, processor time relative to one node", routing.HostSeconds / routing.Commands / (routings[One].HostSeconds / routings[One].Commands));
            report.Figure($"{name}: database, processor ms per command", routing.DatabaseSeconds * 1000 / routing.Commands);
            routing.Load.Dispose();
        }

        if (options.Statements)
        {
            await StatementCosts.PrintAsync(environment.Postgres, report, routings[One].Commands, cancellationToken);
            await StatementCosts.PrintAsync(environment.Postgres, report, routings[RoundRobin].Commands + routings[ByApproval].Commands, cancellationToken, "nodes");
        }

        return routings.Values.All(routing => routing.Recorder.Errors.Count == 0);
    }

    /// <summary>One routing of the requests, with the measurements of its nodes.</summary>
    private sealed class Routing(Load load, IReadOnlyList<HostProcess> nodes, string database)
    {
        private readonly List<Recorder> recorders = [];

        public Load Load => load;

        public double Commits { get; private set; }

        public double Conflicts { get; private set; }

        public double Commands { get; private set; }

        public double HostSeconds { get; private set; }

        public double DatabaseSeconds { get; private set; }

        public Recorder Recorder => Recorder.Sum(recorders);

        /// <summary>Three nodes need longer, because each compiles its own code on the same processors.</summary>
        public Task<Phase> WarmUpAsync(BenchOptions options, CancellationToken cancellationToken) =>
            load.RunWithNotificationsAsync(TimeSpan.FromSeconds(options.Warmup * (nodes.Count > 1 ? 2 : 1)), cancellationToken, database);

        public async Task<double> RunAsync(BenchOptions options, CancellationToken cancellationToken)
        {
            var before = await CountAsync(cancellationToken);
            var phase = await load.RunWithNotificationsAsync(TimeSpan.FromSeconds(options.Seconds), cancellationToken, database);
            var after = await CountAsync(cancellationToken);
            Commits += after.Commits - before.Commits;
            Conflicts += after.Conflicts - before.Conflicts;
            Commands += phase.Commands;
            HostSeconds += phase.HostCores * phase.Seconds;
            DatabaseSeconds += phase.DatabaseCores * phase.Seconds;
            recorders.Add(phase.Recorder);
            return phase.CommandsPerSecond;
        }

        private async Task<(double Commits, double Conflicts)> CountAsync(CancellationToken cancellationToken)
        {
            var sum = (Commits: 0d, Conflicts: 0d);
            foreach (var node in nodes)
            {
                var metrics = await HostMetrics.ReadAsync(node, cancellationToken);
                sum = (sum.Commits + metrics.Sum("approvals_commits_total"), sum.Conflicts + metrics.Sum("approvals_version_conflicts_total"));
            }

            return sum;
        }
    }
}
