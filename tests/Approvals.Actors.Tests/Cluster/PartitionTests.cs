namespace Approvals.Actors.Tests.Cluster;

/// <summary>No node reaches another one, but all reach the database.</summary>
[Trait("Tier", "Release")]
public sealed class PartitionTests : ClusterTest
{
    [Theory]
    [InlineData("a", "b")]
    [InlineData("a", "b", "c")]
    public async Task Network_partition_leaves_exactly_one_node_running(params string[] ids)
    {
        var nodes = await Task.WhenAll(ids.Select(id => StartAsync(id, linked: true)));
        await WaitForOneClusterAsync(nodes);
        foreach (var node in nodes)
            node.Disconnect();
        await Until(() => nodes.Count(node => node.Exit.IsEnded) == nodes.Length - 1, nodes);
        var kept = nodes.Single(node => !node.Exit.IsEnded);
        await WaitForOneClusterAsync(kept);
        kept.Exit.IsEnded.ShouldBeFalse();
    }
}
