using System.Diagnostics;
using Approvals.Actors.Cluster;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Nemeses;

/// <summary>A node still reaches the database, but all packets between it and the other nodes are dropped. No connection is closed.</summary>
internal static class SilentPartition
{
    private const int Approvals = 30;

    /// <summary>Cuts off the node and votes at the other nodes on approvals that it hosts. Returns the time from the cut until each vote was accepted.</summary>
    public static async Task<TimeSpan[]> VoteAcrossAsync(TestCluster cluster, TestNode cutOff)
    {
        // Stand-ins answer sooner for some time after the members have changed.
        using (var recorder = new Recorder(cluster.HistoryFile))
            await new ClusterWatch(cluster).SettledAsync(ClusterMembers.SettleTime + TimeSpan.FromSeconds(1), recorder);
        var others = cluster.Nodes.Where(node => node != cutOff).ToList();
        // A node hosts the approvals that are created at it. The first votes warm up the other nodes.
        foreach (var other in others)
            await Deployments.ApproveAsync(other.Host.Client, await Deployments.CreateAsync(cutOff.Host.Client));
        var hosted = await Deployments.CreateManyAsync(cutOff.Host.Client, Approvals);
        var watch = Stopwatch.StartNew();
        foreach (var other in others)
        {
            cutOff.Network.DropSent(other.Network);
            cutOff.Network.DropReceived(other.Network);
        }

        var took = await Task.WhenAll(hosted.Select(async (created, at) =>
        {
            await Deployments.ApproveAsync(others[at % others.Count].Host.Client, created);
            return watch.Elapsed;
        }));
        cutOff.Network.Heal();
        return took;
    }
}
