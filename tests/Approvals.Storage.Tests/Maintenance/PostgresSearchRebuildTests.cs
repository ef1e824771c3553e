using Approvals.Application.Maintenance;
using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "Exhaustive")]
public sealed class PostgresSearchRebuildTests : SearchRebuildContract
{
    protected override string ForgetWordSql => "UPDATE approval_search SET words = ts_delete(words, 'zebra')";

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();

    [Fact]
    public async Task Index_of_the_previous_release_stays_complete_for_its_nodes_until_they_stop()
    {
        await CreateWithOldWordsAsync(1);
        await Database.QueryAsync("UPDATE approval_search_version SET version = 4");
        await Database.QueryAsync(
            """
            INSERT INTO cluster_nodes (id, akka_address, akka_uid, state, version, started_at, heartbeat_at, schema_version)
            VALUES ('old', 'akka.tcp://old', 1, 'up', '0.5.0', now(), now() + interval '1 day', 52)
            """);
        (await Rebuild.AdvanceUntilStoppedAsync()).ShouldBe(RebuildStep.WaitsForOlderNodes);
        (await Database.QueryAsync("SELECT 1 FROM search_rebuild")).ShouldBeEmpty();

        await Database.QueryAsync("UPDATE cluster_nodes SET state = 'gone'");

        (await Rebuild.AdvanceUntilStoppedAsync()).ShouldBe(RebuildStep.Complete);
        (await SearchAsync()).ShouldBe((1, false));
    }

    [Fact]
    public async Task Words_that_an_older_node_writes_behind_the_position_are_rebuilt_after_it_has_stopped()
    {
        await CreateWithOldWordsAsync(1);
        await Database.QueryAsync(
            """
            INSERT INTO cluster_nodes (id, akka_address, akka_uid, state, version, started_at, heartbeat_at, schema_version)
            VALUES ('old', 'akka.tcp://old', 1, 'up', '0.1.0', now(), now() + interval '1 day', 28)
            """);
        (await Rebuild.AdvanceUntilStoppedAsync()).ShouldBe(RebuildStep.WaitsForOlderNodes);
        (await SearchAsync()).ShouldBe((1, true));

        await Database.QueryAsync(ForgetWordSql);
        await Database.QueryAsync("UPDATE cluster_nodes SET state = 'gone'");

        (await Rebuild.AdvanceUntilStoppedAsync()).ShouldBe(RebuildStep.Complete);
        (await SearchAsync()).ShouldBe((1, false));
    }
}
