using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Nodes;

/// <summary>The shipped HAProxy and nginx rules that send calls about an approval to the node that hosts it.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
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

    [Fact]
    public async Task Nginx_sends_calls_to_the_node_that_created_the_approval_until_it_is_killed()
    {
        await using var cluster = await TestCluster.StartAsync(2, namespaces: false);
        await using var nginx = await NginxBalancer.StartAsync(cluster.Nodes);
        var creators = new List<int>();
        var path = "";
        for (var approval = 0; approval < 6; approval++)
        {
            var request = new { title = "Deploy", approvers = new[] { "user:ann@example.com" } };
            var created = await Requester.PostAsync(nginx.Client, "/api/approvals", request);
            path = $"/api/approvals/{created.Text("id")}";
            creators.Add(nginx.LastPort);
            (await PortOfAsync(path)).ShouldBe(creators[^1]);
            (await PortOfAsync(path + "/audit")).ShouldBe(creators[^1]);
        }

        creators.Distinct().Count().ShouldBe(2, "creates are still spread over the nodes");
        (await PortOfAsync("/api/approvals/pending")).ShouldNotBe(await PortOfAsync("/api/approvals/pending"));
        await cluster.Nodes.Single(node => node.Host.Port == creators[^1]).Host.KillAsync();
        await Eventually.Async(
            async () => (await Ann.PostAsync(nginx.Client, path + "/approve")).Status == 200, because: "the other node did not take over");

        async Task<int> PortOfAsync(string address)
        {
            (await Ann.GetAsync(nginx.Client, address)).Status.ShouldBe(200);
            return nginx.LastPort;
        }
    }
}
