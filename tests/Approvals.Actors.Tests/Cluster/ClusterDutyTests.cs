using Akka.Actor;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Cluster;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Cluster;

[Trait("Tier", "Release")]
public sealed class ClusterDutyTests : ClusterTest
{
    [Fact]
    public async Task Every_node_names_the_real_leader_and_shard_coordinator_also_after_the_coordinator_died()
    {
        var oldest = await StartAsync("a");
        await WaitForOneClusterAsync(oldest);
        var others = await StartAtOnceAsync("b", "c");
        await ShouldNameTheRealNodesAsync([oldest, .. others]);

        await oldest.KillAsync();

        await ShouldNameTheRealNodesAsync(others);
    }

    private static async Task ShouldNameTheRealNodesAsync(ClusterProcess[] nodes)
    {
        await WaitForOneClusterAsync(nodes);
        ClusterProcess? coordinator = null;
        await Eventually.Async(async () => (coordinator = await FindCoordinatorAsync(nodes)) is not null, Patience.Deadline);
        var leader = nodes.Single(node => node.Cluster.SelfAddress == nodes[0].Cluster.State.Leader);

        var expected = (AddressOf(leader), AddressOf(coordinator!));
        await Until(() => nodes.All(node => (node.ClusterMembers.Leader, node.ClusterMembers.ShardCoordinator) == expected), nodes);
    }

    private static async Task<ClusterProcess?> FindCoordinatorAsync(ClusterProcess[] nodes)
    {
        foreach (var node in nodes)
        {
            var actor = node.System.ActorSelection("/system/sharding/approvalCoordinator/singleton");
            if ((await actor.Ask<ActorIdentity>(new Identify(node.Id), Patience.Deadline)).Subject is not null)
                return node;
        }

        return null;
    }

    private static NodeAddress AddressOf(ClusterProcess node) =>
        new(node.Cluster.SelfAddress.ToString(), node.Cluster.SelfUniqueAddress.Uid);
}
