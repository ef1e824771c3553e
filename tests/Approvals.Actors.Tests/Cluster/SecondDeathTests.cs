using System.Net;
using System.Net.Sockets;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>A second node dies after the first.</summary>
[Trait("Tier", "Release")]
public sealed class SecondDeathTests : ClusterTest
{
    [Fact]
    public async Task Cluster_of_three_nodes_goes_on_when_a_second_one_dies_soon_after_the_first()
    {
        var nodes = await StartAtOnceAsync("a", "b", "c");
        await WaitForOneClusterAsync(nodes);
        await nodes[0].KillAsync();
        await WaitForOneClusterAsync(nodes[1], nodes[2]);
        await nodes[1].KillAsync();
        await WaitForOneClusterAsync(nodes[2]);
        nodes[2].Exit.IsEnded.ShouldBeFalse();
    }

    [Fact]
    public async Task Cluster_survives_a_second_death_when_its_lowest_node_joined_after_the_first()
    {
        var nodes = await StartAtOnceAsync("a", "b", "c");
        await WaitForOneClusterAsync(nodes);
        await nodes[0].KillAsync();
        await WaitForOneClusterAsync(nodes[1], nodes[2]);
        var lowest = await StartAsync("d", configure: settings => settings with { Remoting = settings.Remoting with { Port = PortBelow(nodes) } });
        await WaitForOneClusterAsync(nodes[1], nodes[2], lowest);
        await nodes[1].KillAsync();
        await WaitForOneClusterAsync(nodes[2], lowest);
        (nodes[2].Exit.IsEnded, lowest.Exit.IsEnded).ShouldBe((false, false));
    }

    private static int PortBelow(IEnumerable<ClusterProcess> nodes)
    {
        for (var port = nodes.Min(node => node.Cluster.SelfAddress.Port!.Value) - 1; ; port--)
        {
            try
            {
                using var listener = new TcpListener(IPAddress.Loopback, port);
                listener.Start();
                return port;
            }
            catch (SocketException)
            {
                // Another program uses this port.
            }
        }
    }
}
