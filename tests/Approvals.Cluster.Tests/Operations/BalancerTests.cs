using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Operations;

/// <summary>Two nodes behind HAProxy with its delivered settings: round robin, without sticky sessions.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class BalancerTests(BalancedCluster shared, ITestOutputHelper output) : IClassFixture<BalancedCluster>, IAsyncLifetime
{
    /// <summary>How many jobs wait for a decision during the rolling restart.</summary>
    private const int Waits = 300;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly TestCluster cluster = shared.Cluster;
    private readonly Balancer balancer = shared.Balancer;

    public Task InitializeAsync() => shared.MendAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public Task Kill_of_the_coordinator_costs_a_request_at_most_one_retry() => KillAsync(isCoordinator: true);

    [Fact]
    public Task Kill_of_a_node_that_is_not_the_coordinator_costs_a_request_at_most_one_retry() => KillAsync(isCoordinator: false);

    [Fact]
    public async Task Rolling_restart_under_load_fails_no_request_and_no_wait_for_a_decision()
    {
        using var waits = await DecisionWaits.StartAsync(balancer.NewClient(), Waits);
        await Eventually.Async(
            async () => waits.Failures.Count > 0 || (await balancer.SessionsAsync()).Values.Sum() >= Waits, Patience, "not all long polls are open");
        waits.Failures.ShouldBeEmpty();
        await shared.UnderLoadAsync(repeats: 0, async load =>
        {
            foreach (var node in cluster.Nodes)
            {
                (await node.Host.StopAsync()).ShouldBe(0);
                await node.Host.StartAsync();
                await BalancedCluster.SucceedAsync(load, seconds: 1);
            }
        });
        output.WriteLine($"{Waits} jobs waited, and {waits.AnsweredPending} of their long polls were answered with 204");
        await waits.DecideAsync();
        waits.Failures.ShouldBeEmpty();
        waits.AnsweredPending.ShouldBeGreaterThanOrEqualTo(Waits, "every long poll was open at a node that was stopped");
    }

    [Fact]
    public async Task Wait_for_a_decision_survives_the_kill_of_its_node_with_one_reconnect()
    {
        using var http = new HttpClient(new SocketsHttpHandler()) { BaseAddress = balancer.Address, Timeout = Timeout.InfiniteTimeSpan };
        var ci = Person.Of("ci@example.com", "requester");
        var worker = new ApprovalsClient(http, new ApprovalsClientOptions { Token = _ => ValueTask.FromResult(ci.Token), PollWait = TimeSpan.FromSeconds(60) });
        var asked = await worker.CreateAsync(new CreateApproval { Title = "Deploy", Approvers = ["user:ann@example.com"] });
        // The balancer counts the requests, because HttpClient repeats some requests by itself.
        var before = await balancer.RequestsAsync();
        var waiting = worker.WaitForDecisionAsync(asked.Id);
        var node = cluster.Nodes[await NodeOfAsync()];
        await node.Host.KillAsync();
        await Eventually.Async(async () => await balancer.RequestsAsync() > before + 1, Patience, "the worker did not come back");
        (await NodeOfAsync()).ShouldNotBe(node.Number);
        using var ann = balancer.NewClient();
        (await Person.Of("ann@example.com", "approver").PostAsync(ann, $"/api/approvals/{asked.Id}/approve")).Status.ShouldBe(200);
        (await waiting.WaitAsync(Patience)).Status.ShouldBe(ApprovalStatus.Approved);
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

    private async Task KillAsync(bool isCoordinator)
    {
        for (var round = 0; round < Rounds.Of(1); round++)
            output.WriteLine($"requests after the kill: {(await shared.KillUnderLoadAsync(isCoordinator)).Requests}");
    }
}
