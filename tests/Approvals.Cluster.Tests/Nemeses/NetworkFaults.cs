using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Nemeses;

/// <summary>Faults of the network between a node and the database, and between nodes that all reach the database.</summary>
internal static class NetworkFaults
{
    public static Nemesis Reset { get; } = FromDatabase("connections to the database reset", network => network.Reset());

    public static IReadOnlyList<Nemesis> PartitionsFromDatabase { get; } =
    [
        FromDatabase("partition from the database", network =>
        {
            network.DropSent();
            network.DropReceived();
        }),
        FromDatabase("partition from the database, node hears nothing", network => network.DropReceived()),
        FromDatabase("partition from the database, node is not heard", network => network.DropSent()),
    ];

    public static IReadOnlyList<Nemesis> PartitionsOfNodes { get; } =
    [
        BetweenNodes("partition of two nodes", target => [target.Other], isHeard: false, hears: false),
        BetweenNodes("partition of two nodes, one hears nothing", target => [target.Other], isHeard: true, hears: false),
        BetweenNodes("partition of a node from all others", Others, isHeard: false, hears: false),
        BetweenNodes("partition of a node from all others, it hears nothing", Others, isHeard: true, hears: false),
        BetweenNodes("partition of a node from all others, it is not heard", Others, isHeard: false, hears: true),
    ];

    /// <summary>Lasts 1 to 7 s, so that the timeouts of the node, which are 5 s, expire in some cases and not in others.</summary>
    private static Nemesis FromDatabase(string name, Action<NetworkNode> cut) => new(name, async target =>
    {
        cut(target.Node.Network);
        await FaultTarget.HoldAsync(1 + 6 * target.Random.NextDouble());
        target.Node.Network.Heal();
    })
    { CutsOff = true };

    /// <summary>Lasts 1 to 12 s. The shorter faults end before a node is removed from the cluster, which takes about 5 s.</summary>
    private static Nemesis BetweenNodes(string name, Func<FaultTarget, IEnumerable<TestNode>> from, bool isHeard, bool hears) => new(name, async target =>
    {
        foreach (var other in from(target))
        {
            if (!isHeard)
                target.Node.Network.DropSent(other.Network);
            if (!hears)
                target.Node.Network.DropReceived(other.Network);
        }

        await FaultTarget.HoldAsync(1 + 11 * target.Random.NextDouble());
        target.Node.Network.Heal();
    });

    private static IEnumerable<TestNode> Others(FaultTarget target) => target.Cluster.Nodes.Where(node => node != target.Node);
}
