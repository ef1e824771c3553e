using Approvals.Application.Cluster;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>The table in which nodes agree on one cluster, and on the nodes that stay in it when they remove each other.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresMembershipTests : IAsyncLifetime
{
    private static readonly TimeSpan NodeTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Forget = TimeSpan.FromMinutes(10);

    private PostgresDatabaseOf database = null!;
    private ServiceProvider services = null!;

    private IClusterDirectory Directory => services.GetRequiredService<IClusterDirectory>();

    private INodeTable Nodes => services.GetRequiredService<INodeTable>();

    public async Task InitializeAsync()
    {
        database = await PostgresDatabaseOf.EmptyAsync();
        // The start of the database server counts as the last heartbeat of every node, so the services get a start time that the test controls.
        await database.QueryAsync("CREATE SCHEMA IF NOT EXISTS fake");
        await SetServerAgeAsync("1 day");
        services = new PostgresDatabaseOf(database.ConnectionString + ";Options=-c search_path=public,fake,pg_catalog").Compose();
    }

    public async Task DisposeAsync()
    {
        await services.DisposeAsync();
        await database.DisposeAsync();
    }

    [Fact]
    public async Task Cluster_has_one_first_member_if_many_nodes_form_it_concurrently()
    {
        var ids = Enumerable.Range(0, 20).Select(number => $"node-{number}").ToList();
        foreach (var id in ids)
            await EnterAsync(id);
        var views = await Task.WhenAll(ids.Select(id => Directory.FormAsync(id, NodeTimeout, default)));
        views.Count(view => view.Self!.ClusterId is not null).ShouldBe(1);
        var all = await EnterAsync("one more");
        all.Others.Count(node => node is { ClusterId: not null, State: NodeState.Up }).ShouldBe(1);
        all.Contacts(NodeTimeout).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Cluster_is_formed_only_while_no_member_sends_heartbeats()
    {
        await EnterAsync("a");
        var first = (await Directory.FormAsync("a", NodeTimeout, default)).Self!.ClusterId.ShouldNotBeNull();
        await EnterAsync("b");
        (await Directory.FormAsync("b", NodeTimeout, default)).Self!.ClusterId.ShouldBeNull();
        await SilenceAsync("a");
        var second = await Directory.FormAsync("b", NodeTimeout, default);
        second.Self!.ClusterId.ShouldNotBeNull().ShouldBeGreaterThan(first);
        second.Newest.ShouldBe(second.Self.ClusterId);
        (await Directory.HeartbeatAsync(Beat("a"), first, Forget, default)).Newest.ShouldBe(second.Newest, "so that the first finds that it is behind");
    }

    [Theory]
    [InlineData("state = 'gone'")]
    [InlineData("state = 'leaving'")]
    [InlineData("removed_at = clock_timestamp()")]
    [InlineData("cluster_id = NULL")]
    public async Task Cluster_can_be_formed_beside_a_node_that_is_not_an_active_member(string change)
    {
        await EnterAsync("a");
        await Directory.FormAsync("a", NodeTimeout, default);
        await database.QueryAsync($"UPDATE cluster_nodes SET {change} WHERE id = 'a'");
        await EnterAsync("b");
        var view = await Directory.FormAsync("b", NodeTimeout, default);
        view.Self!.ClusterId.ShouldNotBeNull();
        view.Contacts(NodeTimeout).ShouldBeEmpty();
    }

    [Fact]
    public async Task Cluster_cannot_be_formed_just_after_the_start_of_the_database()
    {
        await EnterAsync("a");
        await Directory.FormAsync("a", NodeTimeout, default);
        await SilenceAsync("a");
        await EnterAsync("b");
        await SetServerAgeAsync("4 minutes");
        (await Directory.FormAsync("b", NodeTimeout, default)).Self!.ClusterId.ShouldBeNull();
        await SetServerAgeAsync("6 minutes");
        (await Directory.FormAsync("b", NodeTimeout, default)).Self!.ClusterId.ShouldNotBeNull();
    }

    [Fact]
    public async Task Cluster_cannot_be_formed_by_a_node_that_was_silent_as_long_as_the_others()
    {
        await EnterAsync("a");
        await Directory.FormAsync("a", NodeTimeout, default);
        await EnterAsync("b");
        await SilenceAsync("a");
        await SilenceAsync("b");
        (await Directory.FormAsync("b", NodeTimeout, default)).Self!.ClusterId.ShouldBeNull("the statement may have waited while the database took no heartbeats");
        await Directory.HeartbeatAsync(Beat("b"), null, TimeSpan.FromDays(1), default);
        (await Directory.FormAsync("b", NodeTimeout, default)).Self!.ClusterId.ShouldNotBeNull();
    }

    [Fact]
    public async Task Heartbeat_keeps_the_cluster_of_a_node_and_does_not_write_a_deleted_row_again()
    {
        await EnterAsync("a");
        var formed = (await Directory.FormAsync("a", NodeTimeout, default)).Self!;
        (await Directory.HeartbeatAsync(Beat("a") with { State = NodeState.Up }, null, Forget, default)).Self!.ClusterId.ShouldBe(formed.ClusterId);
        await database.QueryAsync("DELETE FROM cluster_nodes");
        (await Directory.HeartbeatAsync(Beat("a"), formed.ClusterId, Forget, default)).Self.ShouldBeNull();
    }

    [Fact]
    public async Task Node_that_was_removed_finds_this_in_its_row_but_its_successor_at_the_same_address_does_not()
    {
        await EnterAsync("old", uid: 1);
        await EnterAsync("new", uid: 2);
        await EnterAsync("other", uid: 3);
        (await Directory.RemoveAsync("other", [new NodeAddress("akka.tcp://approvals@host:1", 1)], default)).Self!.IsRemoved.ShouldBeFalse();
        (await Directory.HeartbeatAsync(Beat("old"), null, Forget, default)).Self!.IsRemoved.ShouldBeTrue();
        (await Directory.HeartbeatAsync(Beat("new"), null, Forget, default)).Self!.IsRemoved.ShouldBeFalse();
    }

    [Fact]
    public async Task Cluster_keeps_one_node_if_all_nodes_remove_each_other_concurrently()
    {
        var addresses = Enumerable.Range(1, 10).Select(uid => new NodeAddress("akka.tcp://approvals@host:1", uid)).ToList();
        foreach (var address in addresses)
            await EnterAsync($"node-{address.Uid}", address.Uid);
        var views = await Task.WhenAll(addresses.Select(own => Directory.RemoveAsync($"node-{own.Uid}", [.. addresses.Where(other => other != own)], default)));
        views.Count(view => !view.Self!.IsRemoved).ShouldBe(1);
        (await Directory.HeartbeatAsync(Beat("node-1"), null, Forget, default)).Others.Concat([views[0].Self!]).Count(node => !node.IsRemoved).ShouldBe(1);
    }

    [Fact]
    public async Task Heartbeat_values_are_in_the_list_of_nodes()
    {
        await EnterAsync("a");
        var first = (await Nodes.ReadAsync(default)).ShouldHaveSingleItem();
        (first.Id, first.Member, first.Address, first.State, first.Version, first.ClockOffsetMs).ShouldBe(
            ("a", new NodeAddress("akka.tcp://approvals@host:1", 1), null, NodeState.Joining, "1.0", null));
        first.Load.Shards.ShouldBeEmpty();
        first.HeartbeatAge.ShouldBeInRange(TimeSpan.Zero, NodeTimeout);

        await Directory.HeartbeatAsync(
            new Heartbeat { Id = "a", Address = "http://one:1", State = NodeState.Up, Version = "1.1", ClockOffsetMs = -12.5, Load = new NodeLoad([0, 7, 29], 5, 12) }, null, Forget, default);
        var second = (await Nodes.ReadAsync(default)).ShouldHaveSingleItem();
        (second.Address, second.State, second.Version, second.ClockOffsetMs, second.StartedAt).ShouldBe(("http://one:1", NodeState.Up, "1.1", -12.5, first.StartedAt));
        second.Load.Shards.ShouldBe([0, 7, 29]);
        (second.Load.Armed, second.Load.Active).ShouldBe((5, 12));
    }

    [Fact]
    public async Task Nodes_are_listed_in_order_of_start_and_deleted_after_a_long_silence()
    {
        foreach (var id in new[] { "c", "a", "b" })
            await EnterAsync(id);
        (await Nodes.ReadAsync(default)).Select(node => node.Id).ShouldBe(["c", "a", "b"]);
        await SilenceAsync("a");
        (await Nodes.ReadAsync(default)).Single(node => node.Id == "a").StateAfter(NodeTimeout).ShouldBe(NodeState.Gone);
        await Directory.HeartbeatAsync(Beat("b"), null, Forget, default);
        (await Nodes.ReadAsync(default)).Select(node => node.Id).ShouldBe(["c", "b"]);
    }

    [Fact]
    public async Task Node_finds_the_request_to_drain_in_its_row()
    {
        await EnterAsync("a");
        await EnterAsync("b", uid: 2);
        (await Nodes.AskToDrainAsync("a", NodeTimeout, default)).ShouldBeTrue();
        (await Nodes.AskToDrainAsync("a", NodeTimeout, default)).ShouldBeTrue("asking again changes nothing");
        (await Directory.HeartbeatAsync(Beat("a"), null, Forget, default)).Self!.IsToDrain.ShouldBeTrue();
        (await Directory.HeartbeatAsync(Beat("b"), null, Forget, default)).Self!.IsToDrain.ShouldBeFalse();
    }

    [Fact]
    public async Task Heartbeat_that_arrives_after_the_last_one_does_not_bring_the_node_back()
    {
        await EnterAsync("a");
        await Directory.HeartbeatAsync(Beat("a") with { State = NodeState.Gone }, null, Forget, default);
        (await Directory.HeartbeatAsync(Beat("a") with { State = NodeState.Leaving }, null, Forget, default)).Self!.State.ShouldBe(NodeState.Gone);
    }

    [Fact]
    public async Task Node_that_is_unknown_or_gone_cannot_be_asked_to_drain()
    {
        (await Nodes.AskToDrainAsync("nobody", NodeTimeout, default)).ShouldBeFalse();
        await EnterAsync("a");
        await Directory.HeartbeatAsync(Beat("a") with { State = NodeState.Gone }, null, Forget, default);
        (await Nodes.AskToDrainAsync("a", NodeTimeout, default)).ShouldBeFalse();
        await EnterAsync("b", uid: 2);
        await SilenceAsync("b");
        (await Nodes.AskToDrainAsync("b", NodeTimeout, default)).ShouldBeFalse("it never said that it leaves, and is shown as gone");
    }

    [Fact]
    public async Task Shard_of_an_id_is_the_same_in_the_database_and_in_the_service()
    {
        var ids = Enumerable.Range(0, 200).Select(_ => Guid.CreateVersion7()).ToList();
        var shards = await database.QueryAsync($"SELECT approval_shard(id) FROM (VALUES {string.Join(", ", ids.Select((id, i) => $"({i}, uuid '{id}')"))}) AS given (place, id) ORDER BY place");
        shards.Select(row => (short)row[0]!).ShouldBe([.. ids.Select(Shard.Of)]);
    }

    private static Heartbeat Beat(string id) => new() { Id = id, Address = null, State = NodeState.Joining, Version = "1.0", ClockOffsetMs = null, Load = NodeLoad.None };

    private Task<DirectoryView> EnterAsync(string id, long uid = 1) => Directory.RegisterAsync(Beat(id), new NodeAddress("akka.tcp://approvals@host:1", uid), default);

    private async Task SetServerAgeAsync(string age) => await database.QueryAsync(
        $"CREATE OR REPLACE FUNCTION fake.pg_postmaster_start_time() RETURNS timestamptz LANGUAGE sql RETURN now() - interval '{age}'");

    private async Task SilenceAsync(string id) => await database.QueryAsync($"UPDATE cluster_nodes SET heartbeat_at = clock_timestamp() - interval '1 hour' WHERE id = '{id}'");
}
