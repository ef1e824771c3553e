using System.Diagnostics;
using System.Net;
using Approvals.Bench.Http;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>
/// Kills the oldest and the youngest of three nodes in turn; the oldest also runs the shard coordinator. For each approval that the killed node
/// hosted, the scenario measures the time from the kill until another node accepts a vote.
/// </summary>
internal static class DeathsScenario
{
    private const int Nodes = 3;
    private const int Approvals = 30;
    private const string Oldest = "answered again after the death of the oldest", Youngest = "answered again after the death of the youngest";

    /// <summary>
    /// The wait before each kill, because for some time after a membership change the nodes answer for each other sooner than usual.
    /// </summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(12);

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var environment = await BenchEnvironment.StartDatabaseAsync(options, cancellationToken);
        // Ordered by age, the oldest first.
        var nodes = new List<HostProcess>();
        try
        {
            var recorder = new Recorder();
            var deaths = options.Quick ? 1 : options.Count ?? 10;
            for (var death = 0; death < 2 * deaths; death++)
            {
                while (nodes.Count < Nodes)
                {
                    nodes.Add(await environment.StartNodeAsync(environment.Postgres.ConnectionString("nodes"), null, cancellationToken));
                    // One after the other, because a node is ready before it has joined, and the next one could join first.
                    await environment.WaitUntilSettledAsync(nodes, cancellationToken);
                }

                if (!options.Quick)
                    await Task.Delay(SettlingTime, cancellationToken);
                var (name, victim) = death % 2 == 0 ? (Oldest, nodes[0]) : (Youngest, nodes[^1]);
                var hosted = await CreateApprovalsAsync(environment, victim, cancellationToken);
                nodes.Remove(victim);
                await victim.KillAsync();
                var killed = Stopwatch.GetTimestamp();
                await victim.DisposeAsync();
                foreach (var took in await Task.WhenAll(hosted.Select((each, i) => VoteUntilAcceptedAsync(nodes[i % nodes.Count].Address, each.Id, each.Voter, killed, cancellationToken))))
                    recorder.Of(name).Add(took);
                Report.Progress($"death {death + 1} of {2 * deaths}: {name}");
            }

            recorder.Print(report);
            report.Figure("deaths of each", deaths);
            report.Chart = Chart.Percentiles(
                "Time from kill -9 until another node accepts the vote", [("Coordinator killed", recorder.Of(Oldest)), ("Other node killed", recorder.Of(Youngest))]);
            return true;
        }
        finally
        {
            foreach (var node in nodes)
                await node.DisposeAsync();
        }
    }

    /// <summary>Creates approvals on a node. This node hosts them, because it generates ids that belong to its own shards.</summary>
    private static async Task<IReadOnlyList<(Guid Id, Person Voter)>> CreateApprovalsAsync(BenchEnvironment environment, HostProcess node, CancellationToken cancellationToken)
    {
        using var connection = new RawConnection(node.Address);
        var hosted = new List<(Guid, Person)>();
        for (var number = 0; number < Approvals; number++)
        {
            var (requester, first, second) = environment.Users.Pick(number);
            var status = await connection.SendAsync(Users.Create(requester, first, second), cancellationToken);
            if (status != 201)
                throw new InvalidOperationException($"A create was answered with {status}.");
            hosted.Add((connection.Id(), first));
        }

        return hosted;
    }

    /// <summary>Repeats a vote until it is accepted. This is safe, because a repeated vote has only one effect.</summary>
    private static async Task<TimeSpan> VoteUntilAcceptedAsync(IPEndPoint node, Guid id, Person voter, long since, CancellationToken cancellationToken)
    {
        using var connection = new RawConnection(node);
        while (true)
        {
            var status = await connection.SendAsync(Users.Approve(id, voter), cancellationToken);
            if (status == 200)
                return Stopwatch.GetElapsedTime(since);
            if (status is not (0 or 503))
                throw new InvalidOperationException($"A vote was answered with {status}.");
            await Task.Delay(TimeSpan.FromMilliseconds(10), cancellationToken);
        }
    }
}
