using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.DatabaseFailures;

/// <summary>The driver blocks a thread for each call that times out. That must not stop a node's heartbeats.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class DatabaseHangTests
{
    /// <summary>More than the largest connection pool holds.</summary>
    private const int CallsPerPath = 20;

    private static readonly Person Ci = Person.Of("ci", "requester");

    [Fact]
    public async Task Node_stays_reachable_while_the_database_hangs_with_every_connection_in_use()
    {
        await using var cluster = await TestCluster.StartAsync(2, namespaces: false);
        await cluster.MendAsync();
        var node = cluster.Nodes[0].Host.Client;
        var created = await Ci.PostAsync(node, "/api/approvals", new { title = "Deploy" });
        string[] paths = ["/api/approvals/history", "/api/approvals/" + created.Text("id")];
        // Only a call on an open connection sends a cancel request, so the pools are filled first.
        for (var round = 0; round < 4; round++)
            (await ReadConcurrentlyAsync(node, paths)).ShouldAllBe(reply => reply.Status == 200);

        var processes = Processes.WithChildren(cluster.Server.ProcessId);
        Processes.Signal("STOP", processes);
        try
        {
            var reads = ReadConcurrentlyAsync(node, paths);
            await Eventually.Async(async () =>
            {
                (await ReadUnreachableCountAsync(cluster.Nodes[1].Host.Client)).ShouldBe("0");
                return reads.IsCompleted;
            });
            (await reads).ShouldAllBe(reply => reply.Status == 503);
        }
        finally
        {
            Processes.Signal("CONT", processes);
        }

        await cluster.MendAsync();
        cluster.Nodes.SelectMany(member => member.Host.Endings).ShouldBeEmpty();
    }

    private static async Task<string> ReadUnreachableCountAsync(HttpClient node)
    {
        var metrics = await node.GetStringAsync("/metrics");
        var sample = metrics.Split('\n').Single(line => line.StartsWith("approvals_cluster_unreachable", StringComparison.Ordinal));
        return sample.Split(' ')[1];
    }

    private static Task<Reply[]> ReadConcurrentlyAsync(HttpClient node, string[] paths)
    {
        var calls = paths.SelectMany(path => Enumerable.Repeat(path, CallsPerPath));
        return Task.WhenAll(calls.Select(path => Ci.GetAsync(node, path)));
    }
}
