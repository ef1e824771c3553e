using Approvals.Cluster.Tests.Nemeses;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.NodeFailures;

[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class PartitionTests
{
    [Fact]
    public async Task Other_nodes_accept_votes_for_a_node_behind_a_silent_partition()
    {
        await using var cluster = await TestCluster.StartAsync(3, namespaces: true);
        for (var round = 0; round < Rounds.Of(1); round++)
            await SilentPartition.VoteAcrossAsync(cluster, cluster.Nodes[round % cluster.Nodes.Count]);
    }
}
