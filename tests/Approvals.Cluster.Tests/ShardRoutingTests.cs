using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests;

/// <summary>The rules in the shipped HAProxy configuration that send calls about an approval to the node that hosts it.</summary>
[Collection("Under load")]
public sealed class ShardRoutingTests
{
    private static readonly Person Requester = Person.Of("ci@example.com", "requester"), Ann = Person.Of("ann@example.com", "approver");

    [Fact]
    public async Task Calls_go_to_the_node_that_created_the_approval_until_it_is_killed()
    {
        await using var cluster = await TestCluster.StartAsync(2, namespaces: false);
        await using var balancer = await Balancer.StartAsync(cluster.Nodes, routesByShard: true);
        await balancer.AllNodesUpAsync();
        using var client = balancer.NewClient();
        var (path, creator) = ("", -1);
        for (var approval = 0; approval < 6; approval++)
        {
            creator = (await NodesOfAsync(async () =>
            {
                var created = await Requester.PostAsync(client, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:ann@example.com" } });
                path = $"/api/approvals/{created.Text("id")}";
            })).ShouldHaveSingleItem();
            (await NodesOfAsync(() => ReadTwiceAsync(path))).ShouldBe([creator]);
        }

        (await NodesOfAsync(() => ReadTwiceAsync("/api/approvals/pending"))).Count.ShouldBe(2, "other calls are still spread over the nodes");
        await cluster.Nodes[creator].Host.KillAsync();
        await Eventually.Async(async () => (await Ann.PostAsync(client, path + "/approve")).Status == 200, because: "the other node did not take over");

        async Task ReadTwiceAsync(string address)
        {
            (await Ann.GetAsync(client, address)).Status.ShouldBe(200);
            (await Ann.GetAsync(client, address)).Status.ShouldBe(200);
        }

        async Task<List<int>> NodesOfAsync(Func<Task> calls)
        {
            var before = await balancer.RequestsByNodeAsync();
            await calls();
            return [.. (await balancer.RequestsByNodeAsync()).Where(node => node.Value > before[node.Key]).Select(node => node.Key)];
        }
    }
}
