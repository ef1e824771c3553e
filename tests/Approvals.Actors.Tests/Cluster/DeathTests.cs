namespace Approvals.Actors.Tests.Cluster;

/// <summary>
/// One or two nodes die at once. Second deaths and partitions have classes of their own, because the tests of one class run one after the other, and
/// these wait most of their time.
/// </summary>
[Trait("Tier", "Release")]
public sealed class DeathTests : ClusterTest
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Cluster_of_two_nodes_goes_on_when_one_dies(int victim)
    {
        var first = await StartAsync("a");
        await WaitForOneClusterAsync(first);
        ClusterProcess[] nodes = [first, await StartAsync("b")];
        await WaitForOneClusterAsync(nodes);
        await nodes[victim].KillAsync();
        await WaitForOneClusterAsync(nodes[1 - victim]);
        nodes[1 - victim].Exit.IsEnded.ShouldBeFalse();
    }

    [Fact]
    public async Task Cluster_of_three_nodes_goes_on_when_two_die_at_once()
    {
        var nodes = await StartAtOnceAsync("a", "b", "c");
        await WaitForOneClusterAsync(nodes);
        var lowest = nodes.MinBy(node => node.Cluster.SelfAddress)!;
        await Task.WhenAll(nodes.Where(node => node != lowest).Select(node => node.KillAsync()));
        await WaitForOneClusterAsync(lowest);
        lowest.Exit.IsEnded.ShouldBeFalse();
    }
}
