using Approvals.Actors.Cluster;
using Approvals.Actors.Entities;
using Approvals.Actors.Timers;
using Approvals.Application.Cluster;
using Approvals.Application.Timers;
using Microsoft.Extensions.Time.Testing;
using Member = Approvals.Actors.Cluster.Node;

namespace Approvals.Actors.Tests.Cluster;

public sealed class SingleNodeTableTests : IDisposable
{
    private readonly Member self = new() { Id = "a", Version = "1.0" };
    private readonly NodeLifecycle lifecycle = new();
    private readonly DueQueue due = new();
    private readonly SingleNodeTable table;

    public SingleNodeTableTests()
    {
        table = new SingleNodeTable(self, lifecycle, new CurrentLoad(new AllShards(), due, new ActiveEntities(new FakeTimeProvider())));
    }

    public void Dispose() => lifecycle.Dispose();

    [Fact]
    public async Task Node_is_joining_until_it_listens_and_leaving_as_soon_as_it_stops()
    {
        (await RowAsync()).State.ShouldBe(NodeState.Joining);
        self.Address = "http://127.0.0.1:5000";
        (await RowAsync()).State.ShouldBe(NodeState.Up);
        lifecycle.Leave();
        (await RowAsync()).State.ShouldBe(NodeState.Leaving);
    }

    [Fact]
    public async Task Node_hosts_every_shard_and_reports_its_load()
    {
        due.Enqueue(new DueTimer(Guid.NewGuid(), default));
        var row = await RowAsync();
        row.Load.Shards.ShouldBe(new AllShards().Hosted);
        row.Load.Armed.ShouldBe(1);
        (row.Member, row.ClockOffsetMs, row.HeartbeatAge).ShouldBe((null, 0, TimeSpan.Zero));
    }

    [Fact]
    public async Task Drain_request_is_accepted_for_this_node_only()
    {
        (await table.AskToDrainAsync("b", TimeSpan.FromSeconds(5), CancellationToken.None)).ShouldBeFalse();
        lifecycle.AskedToDrain.IsCancellationRequested.ShouldBeFalse();
        (await table.AskToDrainAsync("a", TimeSpan.FromSeconds(5), CancellationToken.None)).ShouldBeTrue();
        lifecycle.AskedToDrain.IsCancellationRequested.ShouldBeTrue();
    }

    [Fact]
    public async Task Node_started_when_the_service_did_and_not_when_somebody_first_looks()
    {
        var looked = TimeProvider.System.GetUtcNow();
        (await RowAsync()).StartedAt.ShouldBe(self.StartedAt);
        self.StartedAt.ShouldBeLessThanOrEqualTo(looked);
    }

    private async Task<NodeRow> RowAsync() => (await table.ReadAsync(CancellationToken.None)).ShouldHaveSingleItem();
}
