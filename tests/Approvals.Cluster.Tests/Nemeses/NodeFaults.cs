namespace Approvals.Cluster.Tests.Nemeses;

/// <summary>
/// Faults of a node. If the node has ended itself and is starting again, the fault waits until it is ready, because a stopped node cannot be broken.
/// </summary>
internal static class NodeFaults
{
    public static Nemesis Kill { get; } = new("kill -9", async target =>
    {
        await target.Node.Host.ReadyAsync();
        await target.Node.Host.KillAsync();
        await target.Node.Host.StartAsync();
    });

    public static Nemesis Restart { get; } = new("rolling restart", async target =>
    {
        foreach (var node in target.Cluster.Nodes)
        {
            await node.Host.ReadyAsync();
            await node.Host.StopAsync();
            await node.Host.StartAsync();
        }
    })
    { IsOrderly = true };

    public static Nemesis ClockStep { get; } = new("clock step", async target =>
    {
        foreach (var offset in (int[])[300, -300, 0])
        {
            target.Node.StepClock(offset);
            await FaultTarget.HoldAsync(1);
        }
    });

    /// <summary>During a longer pause the other nodes remove this node from the cluster, so it ends itself afterwards and is started again.</summary>
    public static Nemesis Pause(int seconds) => new($"pause {seconds} s", async target =>
    {
        await target.Node.Host.ReadyAsync();
        target.Node.Host.Pause();
        await FaultTarget.HoldAsync(seconds);
        target.Node.Host.Resume();
        await target.Node.Host.ReadyAsync();
    })
    { Pauses = true };
}
