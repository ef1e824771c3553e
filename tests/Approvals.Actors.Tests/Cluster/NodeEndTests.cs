using Akka.Actor;
using Akka.Remote;
using Approvals.Actors.Cluster;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Cluster;
using Approvals.Domain;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>The reasons for which a node ends itself, and how a node leaves the cluster in order.</summary>
[Trait("Tier", "Release")]
public sealed class NodeEndTests : ClusterTest
{
    [Fact]
    public async Task Node_of_an_older_cluster_than_the_newest_ends_itself()
    {
        var node = await StartAsync("a");
        await WaitForOneClusterAsync(node);
        await Database.ExecuteAsync("""
            INSERT INTO cluster_nodes (schema_version, id, state, version, started_at, heartbeat_at, akka_address, akka_uid, cluster_id)
            VALUES (
              (SELECT max(version) FROM schema_migrations),
              'other', 'up', '1.0', clock_timestamp(), clock_timestamp(), 'akka.tcp://approvals@127.0.0.1:1', 1, nextval('cluster_ids'))
            """);
        (await node.Exit.Ended.WaitAsync(Patience.Deadline)).ShouldContain("was formed while it was not sending heartbeats");
        await node.System.WhenTerminated.WaitAsync(Patience.Deadline);
    }

    [Theory]
    [InlineData("UPDATE cluster_nodes SET removed_at = clock_timestamp() WHERE id = 'a'", "removed it from the cluster")]
    [InlineData("DELETE FROM cluster_nodes WHERE id = 'a'", "missed too many heartbeats")]
    public async Task Node_that_other_nodes_removed_or_forgot_ends_itself_when_it_reads_the_database(string done, string reason)
    {
        var node = await StartAsync("a");
        await WaitForOneClusterAsync(node);
        await Database.ExecuteAsync(done);
        (await node.Exit.Ended.WaitAsync(Patience.Deadline)).ShouldContain(reason);
        await node.System.WhenTerminated.WaitAsync(Patience.Deadline);
    }

    [Fact]
    public async Task Node_that_stops_during_its_first_heartbeat_is_recorded_as_gone()
    {
        const string Lock = "SELECT pg_advisory_xact_lock(1)";
        const string IsWaiting = "SELECT EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND objid = 1 AND NOT granted)";
        await WaitForOneClusterAsync(await StartAsync("a"));
        await Database.ExecuteAsync("""
            CREATE FUNCTION wait_for_test() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NEW; END';
            CREATE TRIGGER wait_for_test BEFORE INSERT ON cluster_nodes FOR EACH ROW WHEN (NEW.state = 'joining')
              EXECUTE FUNCTION wait_for_test()
            """);

        await using (await Database.HoldAsync(Lock))
        {
            var node = await StartAsync("b");
            await Eventually.Async(() => Database.ReadAsync<bool>(IsWaiting), Patience.Deadline);
            await node.StopAsync();
        }

        // The first heartbeat is ahead in the queue for the lock, so it has ended after this.
        await Database.ExecuteAsync(Lock);
        (await Database.ReadAsync<string>("SELECT state FROM cluster_nodes WHERE id = 'b'")).ShouldBe("gone");
    }

    [Fact]
    public async Task Node_that_never_becomes_a_full_member_ends_itself()
    {
        var nodes = await StartAtOnceAsync("a", "b");
        await WaitForOneClusterAsync(nodes);
        // While a dead member is not taken out, no new node becomes a full member.
        await using var undecided = await Database.PreventDowningAsync();
        await nodes[1].KillAsync();
        await Until(() => nodes[0].Cluster.State.Unreachable.Count == 1, nodes);
        var late = await StartAsync("c", upLimit: TimeSpan.FromSeconds(2));
        (await late.Exit.Ended.WaitAsync(Patience.Deadline)).ShouldContain("full member");
        (await Database.ReadAsync<string>("SELECT state FROM cluster_nodes WHERE id = 'c'")).ShouldNotBe("up");
        nodes[0].Exit.IsEnded.ShouldBeFalse();
    }

    [Fact]
    public async Task Split_cluster_keeps_only_the_part_with_the_lowest_node_id()
    {
        var node = await StartAsync("b", upLimit: TimeSpan.FromSeconds(2));
        await WaitForOneClusterAsync(node);
        // Both rows claim to be live members of this node's cluster.
        await Database.ExecuteAsync("""
            INSERT INTO cluster_nodes (schema_version, id, state, version, started_at, heartbeat_at, akka_address, akka_uid, cluster_id)
            SELECT schema_version, other, 'up', '1.0', now(), now() + interval '1 day',
              'akka.tcp://approvals@127.0.0.1:1', ascii(other), cluster_id
            FROM cluster_nodes, unnest(ARRAY['a', 'c']) other
            """);
        (await node.Exit.Ended.WaitAsync(Patience.Deadline)).ShouldEndWith("the cluster has split, and this node is not connected to a");
        await node.System.WhenTerminated.WaitAsync(Patience.Deadline);
    }

    [Fact]
    public async Task Quarantined_node_ends_itself()
    {
        var node = await StartAsync("a");
        await WaitForOneClusterAsync(node);
        node.System.EventStream.Publish(new ThisActorSystemQuarantinedEvent(node.Cluster.SelfAddress, Address.Parse("akka.tcp://approvals@127.0.0.1:1")));
        (await node.Exit.Ended.WaitAsync(Patience.Deadline)).ShouldContain("quarantined");
        await node.System.WhenTerminated.WaitAsync(Patience.Deadline);
    }

    [Fact]
    public async Task Downed_node_ends_itself()
    {
        var node = await StartAsync("a");
        await WaitForOneClusterAsync(node);
        node.Cluster.Down(node.Cluster.SelfAddress);
        (await node.Exit.Ended.WaitAsync(Patience.Deadline)).ShouldContain("marked as down");
        await node.System.WhenTerminated.WaitAsync(Patience.Deadline);
    }

    [Fact]
    public async Task Downed_node_ends_itself_also_when_Akka_stops_the_cluster_actor_without_an_event()
    {
        var steps = new RecordedSteps();
        var node = await StartAsync("a", shutdown: steps);
        await WaitForOneClusterAsync(node);
        // Akka does the same when another node informs this one that it was downed.
        node.System.Stop(await node.System.ActorSelection("/system/cluster").ResolveOne(Patience.Deadline));
        (await node.Exit.Ended.WaitAsync(Patience.Deadline)).ShouldContain("marked as down");
        await node.System.WhenTerminated.WaitAsync(Patience.Deadline);
        steps.Taken.ShouldBeEmpty();
    }

    [Fact]
    public async Task Leaving_node_does_not_end_itself_early_when_it_is_marked_as_removed()
    {
        var node = await StartAsync("a");
        await WaitForOneClusterAsync(node);
        node.Lifecycle.Leave();
        await Eventually.Async(async () => await Database.ReadAsync<string>("SELECT state FROM cluster_nodes WHERE id = 'a'") == "leaving");
        await Database.ExecuteAsync("UPDATE cluster_nodes SET removed_at = clock_timestamp(), heartbeat_at = clock_timestamp() - interval '1 hour' WHERE id = 'a'");
        await Eventually.Async(async () => await Database.ReadAsync<bool>("SELECT heartbeat_at > clock_timestamp() - interval '1 minute' FROM cluster_nodes WHERE id = 'a'"));
        node.Exit.IsEnded.ShouldBeFalse();
    }

    [Fact]
    public async Task Stop_runs_the_shutdown_steps_of_the_host_before_leaving_and_a_downed_node_skips_them()
    {
        var steps = new RecordedSteps();
        var nodes = new[] { await StartAsync("a"), await StartAsync("b", shutdown: steps) };
        await WaitForOneClusterAsync(nodes);
        steps.Observe = () => nodes[0].Members.Count;
        await nodes[1].Stop.RunAsync().WaitAsync(Patience.Deadline);
        nodes[1].System.Settings.Config.GetTimeSpan("akka.coordinated-shutdown.phases.before-service-unbind.timeout")
            .ShouldBeGreaterThan(steps.DrainDelay, "the drain is not cut short");
        steps.Taken.ShouldBe(["drain 2", "stop listening 2", "finish requests 2"]);
        await WaitForOneClusterAsync(nodes[0]);

        var skipped = new RecordedSteps();
        var downed = await StartAsync("c", shutdown: skipped);
        await WaitForOneClusterAsync(nodes[0], downed);
        downed.Cluster.Down(downed.Cluster.SelfAddress);
        await downed.System.WhenTerminated.WaitAsync(Patience.Deadline);
        skipped.Taken.ShouldBeEmpty();
    }

    [Fact]
    public async Task Drain_request_in_the_database_reaches_the_node()
    {
        var node = await StartAsync("a");
        await WaitForOneClusterAsync(node);
        await Database.ExecuteAsync("UPDATE cluster_nodes SET drain_requested_at = clock_timestamp() WHERE id = 'a'");
        await Until(() => node.Lifecycle.AskedToDrain.IsCancellationRequested, node);
    }

    [Fact]
    public async Task Draining_node_hands_its_shards_over_and_goes_on_serving()
    {
        var nodes = await StartAtOnceAsync("a", "b");
        await WaitForOneClusterAsync(nodes);
        await Until(() => nodes.All(node => node.Shards.Hosted.Count is > 5 and < 25), nodes);
        await Database.ExecuteAsync("UPDATE cluster_nodes SET drain_requested_at = clock_timestamp() WHERE id = 'a'");
        await Until(() => nodes[0].Shards.Hosted.Count == 0 && nodes[1].Shards.Hosted.Count == Shard.Count, nodes);
        var id = nodes[0].Gateway.NewId();
        (await nodes[0].Gateway.AskAsync(id, Some.Create(), CancellationToken.None)).Changed.ShouldBeTrue();
        (await nodes[1].Gateway.AskAsync(id, Some.Approve(Some.Ann), CancellationToken.None)).Changed.ShouldBeTrue();
        (await nodes[0].Gateway.AskAsync(id, Some.Approve(Some.Bob), CancellationToken.None)).Approval.ShouldBeOfType<Approval.Decided>();
    }

    private sealed class RecordedSteps : INodeShutdown
    {
        public TimeSpan DrainDelay => TimeSpan.FromSeconds(30);

        public List<string> Taken { get; } = [];

        public Func<int> Observe { get; set; } = () => 0;

        public Task DrainAsync() => Take("drain");

        public Task StopListeningAsync() => Take("stop listening");

        public Task FinishRequestsAsync() => Take("finish requests");

        private Task Take(string step)
        {
            Taken.Add($"{step} {Observe()}");
            return Task.CompletedTask;
        }
    }
}
