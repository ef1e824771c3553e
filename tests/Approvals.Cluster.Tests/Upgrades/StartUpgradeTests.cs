using System.Collections.Concurrent;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Upgrades;

/// <summary>Upgrades the previous release and rolls it back, while a run on each of three nodes competes for every approval.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class StartUpgradeTests(ITestOutputHelper output)
{
    private const int ApprovalsPerStep = 100;

    private static readonly Person Ci = Person.Of("ci", "requester");
    private static readonly Person Ann = Person.Of("ann", "approver");

    /// <summary>For each approval, the statuses that its runs received.</summary>
    private readonly ConcurrentDictionary<string, int[]> contests = new(StringComparer.Ordinal);

    [Fact]
    public async Task Each_approval_starts_exactly_one_run_during_an_upgrade_and_a_rollback()
    {
        var released = ReleasedServer.Previous;
        await using var cluster = await TestCluster.StartReleasedAsync(3, released);
        using var stop = new CancellationTokenSource();
        var load = Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => CompeteAsync(cluster, stop.Token))));
        await WorkAsync(cluster, load);
        await ReplaceNodesAsync(cluster, TestedPrograms.Server, load);
        await ReplaceNodesAsync(cluster, released, load);
        await stop.CancelAsync();
        await load;

        output.WriteLine($"{contests.Count} approvals, each with three competing runs");
        contests.Where(contest => !contest.Value.Order().SequenceEqual([200, 409, 409])).ShouldBeEmpty();
    }

    private static async Task<string> ApprovedAsync(TestCluster cluster, int first)
    {
        var key = Guid.NewGuid().ToString();
        var created = await SendAsync(cluster, first, node => Ci.PostAsync(node, "/api/approvals", new { title = "Deploy" }, key));
        var path = "/api/approvals/" + created.Text("id");
        (await SendAsync(cluster, first + 1, node => Ann.PostAsync(node, path + "/approve"))).Status.ShouldBe(200);
        return path;
    }

    /// <summary>Tries the nodes in turn, until one gives a definite answer.</summary>
    private static async Task<Reply> SendAsync(TestCluster cluster, int first, Func<HttpClient, Task<Reply>> send)
    {
        Reply? reply = null;
        await Eventually.Async(async () =>
        {
            try
            {
                reply = await send(cluster.Nodes[first++ % cluster.Nodes.Count].Host.Client);
                return reply.Status != 503 && (reply.Status != 409 || reply.Text("code") != "in-flight");
            }
            catch (Exception stopped) when (stopped is HttpRequestException or IOException or OperationCanceledException)
            {
                return false;
            }
        });
        return reply!;
    }

    private async Task CompeteAsync(TestCluster cluster, CancellationToken stop)
    {
        for (var round = 0; !stop.IsCancellationRequested; round++)
        {
            var path = await ApprovedAsync(cluster, round);
            var runs = Enumerable.Range(0, 3)
                .Select(run => SendAsync(cluster, run, node => Ci.PostAsync(node, path + "/start", key: $"run-{run}")));
            contests[path] = [.. (await Task.WhenAll(runs)).Select(reply => reply.Status)];
        }
    }

    private async Task ReplaceNodesAsync(TestCluster cluster, string assembly, Task load)
    {
        foreach (var host in cluster.Nodes.Select(node => node.Host))
        {
            (await host.StopAsync()).ShouldBe(0, host.Output);
            host.Assembly = assembly;
            await host.StartAsync();
            await WorkAsync(cluster, load);
        }
    }

    private async Task WorkAsync(TestCluster cluster, Task load)
    {
        await cluster.MendAsync();
        var goal = contests.Count + ApprovalsPerStep;
        await Eventually.Async(() => contests.Count >= goal || load.IsCompleted, TimeSpan.FromMinutes(2), "too few runs start");
    }
}
