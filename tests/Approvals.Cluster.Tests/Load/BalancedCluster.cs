using System.Diagnostics;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Load;

/// <summary>Two nodes behind HAProxy, shared by the tests of one class. Every test leaves both nodes running.</summary>
public class BalancedCluster : IAsyncLifetime
{
    /// <summary>Requests per second. This rate leaves enough CPU time to start a node.</summary>
    internal const int Rate = 50;

    private const int WarmUpSeconds = 5;

    internal TestCluster Cluster { get; private set; } = null!;

    internal Balancer Balancer { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        // The default drain delay lets the load balancer notice that a node leaves.
        Cluster = await TestCluster.StartAsync(2, namespaces: false, [("Cluster__DrainDelay", "5s"), .. await SettingsAsync()]);
        Balancer = await Balancer.StartAsync(Cluster.Nodes);
        // At first shards move, and the JIT compilers of the nodes use both CPUs.
        var load = new SteadyLoad(Balancer.NewClient, Rate, repeats: 1);
        var running = Task.Run(load.RunAsync);
        await SucceedAsync(load, WarmUpSeconds);
        load.Stop();
        await running;
    }

    public virtual async Task DisposeAsync()
    {
        await Balancer.DisposeAsync();
        await Cluster.DisposeAsync();
    }

    /// <summary>Waits until the requests of this many more seconds have succeeded, or one has failed.</summary>
    internal static Task SucceedAsync(SteadyLoad load, int seconds)
    {
        var goal = load.Succeeded + (seconds * Rate);
        return Eventually.Async(() => load.Succeeded >= goal || load.Failures.Count > 0, TimeSpan.FromSeconds(60), "too few requests succeed");
    }

    /// <summary>Waits until both nodes are members and receive requests from the load balancer.</summary>
    internal async Task MendAsync()
    {
        await Cluster.MendAsync();
        await Balancer.AllNodesUpAsync();
    }

    /// <summary>Sends requests while <paramref name="work"/> runs, and fails if any request fails.</summary>
    internal async Task<SteadyLoad> UnderLoadAsync(int repeats, Func<SteadyLoad, Task> work)
    {
        var load = new SteadyLoad(Balancer.NewClient, Rate, repeats);
        var running = Task.Run(load.RunAsync);
        try
        {
            await work(load);
        }
        finally
        {
            load.Stop();
            await running;
        }

        load.Failures.ShouldBeEmpty(string.Join("\n\n", Cluster.Nodes.Select(node => node.Host.Output)));
        return load;
    }

    /// <summary>Kills a node under load and starts it again afterward. Fails if any request needs more than one retry.</summary>
    /// <param name="isCoordinator">True to kill the node that runs the shard coordinator.</param>
    /// <returns>The durations of the requests that began after the kill, and the longest time without a successful request.</returns>
    internal async Task<(Latencies Requests, TimeSpan LongestGap)> KillUnderLoadAsync(bool isCoordinator)
    {
        await MendAsync();
        var coordinator = await new ClusterWatch(Cluster).CoordinatorAsync();
        var victim = Cluster.Nodes.Single(node => (node == coordinator) == isCoordinator);
        await new ClusterWatch(Cluster).HostsShardsAsync(victim);
        var killed = 0L;
        var finished = await UnderLoadAsync(repeats: 1, async load =>
        {
            await SucceedAsync(load, seconds: 1);
            killed = Stopwatch.GetTimestamp();
            await victim.Host.KillAsync();
            await SucceedAsync(load, seconds: 3);
        });
        await victim.Host.StartAsync();
        return (finished.LatenciesSince(killed), finished.LongestGap());
    }

    /// <summary>Additional settings for the nodes.</summary>
    protected virtual Task<(string Key, string Value)[]> SettingsAsync() => Task.FromResult<(string Key, string Value)[]>([]);
}
