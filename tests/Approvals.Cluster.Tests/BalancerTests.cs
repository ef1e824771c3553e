using System.Diagnostics;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests;

/// <summary>
/// Two nodes behind HAProxy with its delivered settings: round robin, without sticky sessions. No request may fail on a busy machine either; only how
/// long requests take is measured again there.
/// </summary>
[Collection("Under load")]
public sealed class BalancerTests(BalancerTests.SharedCluster shared, ITestOutputHelper output) : IClassFixture<BalancerTests.SharedCluster>
{
    /// <summary>Requests per second. They leave the processors time for the starts of nodes, which last longer the more load there is.</summary>
    private const int Rate = 50;

    /// <summary>How many jobs wait for a decision during the rolling restart.</summary>
    private const int Waits = 300;

    /// <summary>
    /// Within this time a node answers that is a member of a settled cluster. Otherwise it waits half a second for the shard before it asks a stand-in.
    /// </summary>
    private static readonly TimeSpan Quick = TimeSpan.FromMilliseconds(250);

    private readonly TestCluster cluster = shared.Cluster;
    private readonly Balancer balancer = shared.Balancer;

    [Fact]
    public async Task Node_kill_needs_only_one_repeated_request_and_99_percent_succeed_within_two_seconds()
    {
        for (var round = 0; round < Rounds.Of(1); round++)
            await Measurement.ShouldBeBelowAsync(TimeSpan.FromSeconds(2), MeasureDeathAsync);
    }

    /// <summary>
    /// Kills a node. Returns the time within which 99 percent of the requests succeeded, or the longest time without a success if that is longer.
    /// </summary>
    private async Task<TimeSpan> MeasureDeathAsync()
    {
        // When this is measured again, the node that was started last may not be a member yet.
        await cluster.MendAsync();
        var load = StartLoad(repeats: 1);
        await SucceedAsync(load.Load, Rate);
        // Any of them, because the oldest one, which has the coordinator of the shards, is missed in another way than the others.
        var node = cluster.Nodes[Random.Shared.Next(cluster.Nodes.Count)];
        // Only requests that began between the kill and the next start count, because the start of a process uses both processors for seconds.
        var death = await KillAsync(node.Host, load.Load);
        await Task.WhenAll(FinishAsync(load), node.Host.StartAsync());
        var (wait, gap) = (load.Load.Wait(0.99, [death]), load.Load.LongestGap());
        output.WriteLine($"after the death of node {node.Number}: p99 {wait.TotalMilliseconds:0} ms, longest {load.Load.Wait(1, [death]).TotalMilliseconds:0} ms");
        return wait > gap ? wait : gap;
    }

    [Fact]
    public async Task Rolling_restart_under_load_fails_no_request_and_no_wait_for_a_decision()
    {
        using var waits = await DecisionWaits.StartAsync(balancer.NewClient(), Waits);
        await Eventually.Async(
            async () => waits.Failures.Count > 0 || (await balancer.SessionsAsync()).Values.Sum() >= Waits, TimeSpan.FromSeconds(60), "not all long polls are open");
        waits.Failures.ShouldBeEmpty();
        var load = StartLoad(repeats: 0);
        foreach (var node in cluster.Nodes)
        {
            (await node.Host.StopAsync()).ShouldBe(0);
            await node.Host.StartAsync();
            await SucceedAsync(load.Load, Rate);
        }

        await FinishAsync(load);
        output.WriteLine($"{Waits} jobs waited, and {waits.AnsweredPending} of their long polls were answered with 204");
        await waits.DecideAsync();
        waits.Failures.ShouldBeEmpty();
        waits.AnsweredPending.ShouldBeGreaterThanOrEqualTo(Waits, "every long poll was open at a node that was stopped");
    }

    [Fact]
    public async Task Wait_for_a_decision_survives_the_kill_of_its_node_with_one_reconnect()
    {
        // The previous test may have just restarted a node. If the other node is killed before the balancer sees that one, no node is left.
        await balancer.AllNodesUpAsync();
        using var http = new HttpClient(new SocketsHttpHandler()) { BaseAddress = balancer.Address, Timeout = Timeout.InfiniteTimeSpan };
        var ci = Person.Of("ci@example.com", "requester");
        var worker = new ApprovalsClient(http, new ApprovalsClientOptions { Token = _ => ValueTask.FromResult(ci.Token), PollWait = TimeSpan.FromSeconds(60) });
        var asked = await worker.CreateAsync(new CreateApproval { Title = "Deploy", Approvers = ["user:ann@example.com"] });
        // The balancer counts the requests, because HttpClient repeats some requests by itself.
        var before = await balancer.RequestsAsync();
        var waiting = worker.WaitForDecisionAsync(asked.Id);
        var node = cluster.Nodes[await NodeOfAsync()];
        await node.Host.KillAsync();
        var killed = Stopwatch.GetTimestamp();
        await Eventually.Async(async () => await balancer.RequestsAsync() > before + 1, because: "the worker did not come back");
        (await NodeOfAsync()).ShouldNotBe(node.Number);
        output.WriteLine($"at another node within {Stopwatch.GetElapsedTime(killed).TotalMilliseconds:0} ms");
        using var ann = balancer.NewClient();
        (await Person.Of("ann@example.com", "approver").PostAsync(ann, $"/api/approvals/{asked.Id}/approve")).Status.ShouldBe(200);
        (await waiting.WaitAsync(TimeSpan.FromSeconds(5))).Status.ShouldBe(ApprovalStatus.Approved);
        (await balancer.RequestsAsync()).ShouldBe(before + 3, "the first wait, one reconnect, and the vote");
        await node.Host.StartAsync();
    }

    /// <summary>
    /// The number of the node that holds the only open request. The request must be there in 20 successive reads, because a request that ends at once
    /// does not count.
    /// </summary>
    private async Task<int> NodeOfAsync()
    {
        var (at, seen) = (-1, 0);
        await Eventually.Async(async () =>
        {
            var sessions = await balancer.SessionsAsync();
            var now = sessions.Values.Sum() == 1 ? sessions.Single(node => node.Value == 1).Key : -1;
            (at, seen) = now >= 0 && now == at ? (at, seen + 1) : (now, 0);
            return seen >= 20;
        }, because: "no single request is held at one node");
        return at;
    }

    private (SteadyLoad Load, Task Running) StartLoad(int repeats)
    {
        var load = new SteadyLoad(balancer.NewClient, Rate, repeats);
        return (load, Task.Run(load.RunAsync));
    }

    /// <summary>Kills the node, and returns the period from the kill until the others have answered three seconds of load.</summary>
    private static async Task<(long From, long To)> KillAsync(HostProcess node, SteadyLoad load)
    {
        var killed = Stopwatch.GetTimestamp();
        await node.KillAsync();
        await SucceedAsync(load, 3 * Rate);
        return (killed, Stopwatch.GetTimestamp());
    }

    private static Task SucceedAsync(SteadyLoad load, int more)
    {
        var goal = load.Succeeded + more;
        return Eventually.Async(() => load.Succeeded >= goal || load.Failures.Count > 0, TimeSpan.FromSeconds(60), "too few requests succeed");
    }

    private async Task FinishAsync((SteadyLoad Load, Task Running) under)
    {
        under.Load.Stop();
        await under.Running;
        output.WriteLine($"{under.Load.Sent} requests, {under.Load.Repeated} repeated, {under.Load.Failures.Count} failed, "
            + $"p99 wait {under.Load.Wait(0.99).TotalMilliseconds:0} ms, longest {under.Load.Wait(1).TotalMilliseconds:0} ms, longest silence {under.Load.LongestGap().TotalMilliseconds:0} ms");
        foreach (var failure in under.Load.Failures.Take(10))
            output.WriteLine(failure);
        under.Load.Failures.ShouldBeEmpty(string.Join("\n\n", cluster.Nodes.Select(node => node.Host.Output)));
    }

    /// <summary>One cluster and one balancer for all tests of this class, because every test leaves all nodes running.</summary>
    public sealed class SharedCluster : IAsyncLifetime
    {
        internal TestCluster Cluster { get; private set; } = null!;

        internal Balancer Balancer { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            // The default drain delay, because the balancer has to notice in time that a node leaves, and on a busy machine its check may take the whole timeout
            // of two seconds.
            Cluster = await TestCluster.StartAsync(2, namespaces: false, ("Cluster__DrainDelay", "5s"));
            Balancer = await Balancer.StartAsync(Cluster.Nodes);
            // At first shards move, and the JIT compilers of the nodes use both processors. The tests begin after a second of quick answers, or
            // 12 seconds of load.
            var warm = new SteadyLoad(Balancer.NewClient, Rate, repeats: 1);
            var running = Task.Run(warm.RunAsync);
            for (var (second, wait) = (0, TimeSpan.MaxValue); second < 12 && wait > Quick; second++)
            {
                var from = Stopwatch.GetTimestamp();
                await SucceedAsync(warm, Rate);
                wait = warm.Wait(0.95, [(from, long.MaxValue)]);
            }

            warm.Stop();
            await running;
        }

        public async Task DisposeAsync()
        {
            await Balancer.DisposeAsync();
            await Cluster.DisposeAsync();
        }
    }
}
