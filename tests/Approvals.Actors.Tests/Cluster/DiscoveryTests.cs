using Approvals.Actors.Cluster;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Cluster;

[Trait("Tier", "Release")]
public sealed class DiscoveryTests : ClusterTest
{
    [Fact]
    public async Task Nodes_that_start_at_the_same_time_form_one_cluster()
    {
        var nodes = await StartAtOnceAsync("a", "b", "c");
        await WaitForOneClusterAsync(nodes);
        (await Database.ReadAsync<long>("SELECT count(DISTINCT cluster_id) FROM cluster_nodes WHERE state = 'up'")).ShouldBe(1);
    }

    [Fact]
    public async Task Node_that_starts_later_joins_the_existing_cluster()
    {
        var first = await StartAsync("a");
        await WaitForOneClusterAsync(first);
        var second = await StartAsync("b");
        await WaitForOneClusterAsync(first, second);
        first.Exit.IsEnded.ShouldBeFalse();
        (await Database.ReadAsync<long>("SELECT count(DISTINCT cluster_id) FROM cluster_nodes")).ShouldBe(1);
    }

    [Fact]
    public async Task Node_that_starts_after_a_stall_of_the_database_joins_the_members_that_look_silent()
    {
        var first = await StartAsync("a");
        await WaitForOneClusterAsync(first);
        await Database.ExecuteAsync("""
            CREATE FUNCTION look_silent() RETURNS trigger LANGUAGE plpgsql
              AS 'BEGIN NEW.heartbeat_at := clock_timestamp() - interval ''1 minute''; RETURN NEW; END';
            CREATE TRIGGER look_silent BEFORE UPDATE ON cluster_nodes FOR EACH ROW WHEN (NEW.id = 'a') EXECUTE FUNCTION look_silent()
            """);
        await Eventually.Async(async () => await Database.ReadAsync<bool>("SELECT heartbeat_at < clock_timestamp() - interval '30 seconds' FROM cluster_nodes WHERE id = 'a'"));
        var second = await StartAsync("b");
        await WaitForOneClusterAsync(first, second);
        first.Exit.IsEnded.ShouldBeFalse();
        (await Database.ReadAsync<long>("SELECT count(DISTINCT cluster_id) FROM cluster_nodes")).ShouldBe(1);
    }

    [Fact]
    public async Task Nodes_that_start_after_the_death_of_all_members_form_one_cluster()
    {
        var (one, other) = (AtPort(Ports.Free()), AtPort(Ports.Free()));
        var dead = await Task.WhenAll(StartAsync("a", configure: one), StartAsync("b", configure: other));
        await WaitForOneClusterAsync(dead);
        await Task.WhenAll(dead.Select(node => node.KillAsync()));
        await Database.ExecuteAsync("UPDATE cluster_nodes SET heartbeat_at = clock_timestamp() - interval '1 minute'");
        var nodes = await Task.WhenAll(StartAsync("a again", configure: one), StartAsync("b again", configure: other));
        await WaitForOneClusterAsync(nodes);
        nodes.ShouldAllBe(node => !node.Exit.IsEnded);
    }

    [Fact]
    public async Task Node_that_restarts_at_its_old_address_joins_the_others_and_not_itself()
    {
        var samePort = AtPort(Ports.Free());
        var oldest = await StartAsync("a", configure: samePort);
        await WaitForOneClusterAsync(oldest);
        var other = await StartAsync("b");
        await WaitForOneClusterAsync(oldest, other);
        await oldest.KillAsync();
        var restarted = await StartAsync("a again", configure: samePort);
        await WaitForOneClusterAsync(other, restarted);
        (other.Exit.IsEnded, restarted.Exit.IsEnded).ShouldBe((false, false));
    }

    [Fact]
    public async Task Node_that_a_node_of_another_database_lets_in_ends_itself_and_the_next_one_forms_a_cluster()
    {
        await using var stranger = await ClusterProcess.StartAsync((await ClusterDatabase.NewAsync()).ConnectionString, "stranger");
        await WaitForOneClusterAsync(stranger);
        var dead = await StartAsync("a");
        await WaitForOneClusterAsync(dead);
        await dead.KillAsync();
        await Database.ExecuteAsync($"UPDATE cluster_nodes SET heartbeat_at = clock_timestamp() - interval '1 minute', akka_address = '{stranger.Cluster.SelfAddress}'");
        var misled = await StartAsync("b");
        await Until(() => misled.Exit.IsEnded, misled);
        var next = await StartAsync("c");
        await Until(() => next.Up.Count == 1 && next.Up.Contains(next.Cluster.SelfAddress), next);
    }

    [Fact]
    public async Task Join_is_tried_at_the_next_member_when_one_does_not_answer_in_time()
    {
        var first = await StartAsync("a");
        await WaitForOneClusterAsync(first);
        await Database.ExecuteAsync("""
            INSERT INTO cluster_nodes (schema_version, id, state, version, started_at, heartbeat_at, akka_address, akka_uid, cluster_id)
            SELECT schema_version, 'dead', 'up', '1.0', started_at - interval '1 minute', heartbeat_at + interval '1 hour',
              'akka.tcp://approvals@127.0.0.1:1', 1, cluster_id
            FROM cluster_nodes WHERE id = 'a'
            """);
        var second = await StartAsync("b");
        await WaitForOneClusterAsync(first, second);
        second.Log.ShouldContain(line => line.Contains("akka.tcp://approvals@127.0.0.1:1 did not accept b into the cluster"));
    }

    [Fact]
    public async Task Node_that_stops_in_order_is_marked_as_gone_and_not_downed()
    {
        var nodes = await StartAtOnceAsync("a", "b");
        await WaitForOneClusterAsync(nodes);
        await nodes[1].StopAsync();
        await WaitForOneClusterAsync(nodes[0]);
        nodes[1].Exit.IsEnded.ShouldBeFalse();
        (await Database.ReadAsync<string>("SELECT state FROM cluster_nodes WHERE id = 'b'")).ShouldBe("gone");
        (await Database.ReadAsync<bool>("SELECT removed_at IS NULL FROM cluster_nodes WHERE id = 'b'")).ShouldBeTrue();
    }

    [Fact]
    public async Task New_node_does_not_wait_for_a_last_node_that_stopped_in_order()
    {
        var first = await StartAsync("a");
        await WaitForOneClusterAsync(first);
        await first.StopAsync();
        var second = await StartAsync("b");
        await WaitForOneClusterAsync(second);
        second.Log.ShouldNotContain(line => line.Contains("did not accept b into the cluster"), "the new node must not try to join the stopped node");
    }

    private static Func<ApprovalsClusterSettings, ApprovalsClusterSettings> AtPort(int port) =>
        settings => settings with { Remoting = settings.Remoting with { Port = port } };
}
