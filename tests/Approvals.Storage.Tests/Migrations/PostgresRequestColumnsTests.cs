using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Migrations;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Migrations;

public sealed class PostgresRequestColumnsTests : RequestColumnsContract
{
    private string ConnectionString => ((PostgresDatabaseOf)Database).ConnectionString + ";Pooling=false";

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();

    [Fact]
    public async Task Vote_that_does_not_decide_writes_no_index_entry()
    {
        const string HotUpdates = "SELECT n_tup_upd, n_tup_hot_upd FROM pg_stat_user_tables WHERE relname = 'approval_requests'";
        await using (var node = Database.Compose())
        {
            var vote = CommandSteps.Next(await CreatedAsync(), await NowAsync(), Some.Approve(Some.Ann));
            (await node.GetRequiredService<IJournal>().AppendAsync(vote, default)).Accepted.ShouldBeTrue();
        }

        // A session reports its counts when it ends.
        await Eventually.Async(async () => (await Database.QueryAsync(HotUpdates))[0][0] is > 0L);
        (await Database.QueryAsync(HotUpdates))[0].ShouldBe([1L, 1L]);
    }

    [Fact]
    public async Task Two_nodes_wait_for_a_locked_row_without_holding_others_and_keep_its_erasure()
    {
        var (locked, other) = (await ApprovedAsync(), await ApprovedAsync());
        await MigrateWithoutFillAsync();
        await using var older = new NpgsqlConnection(ConnectionString);
        await older.OpenAsync();
        await older.ExecuteAsync($"BEGIN; UPDATE approval_requests SET request = '{{}}' WHERE id = '{locked}'", null, default);
        await using var second = Database.Compose();

        var upgrades = Task.WhenAll(Schema.PrepareAsync(default), second.GetRequiredService<ISchema>().PrepareAsync(default));

        await Eventually.Async(async () => await CountAsync("concurrency IS NOT NULL") == 1);
        await older.ExecuteAsync($"UPDATE approval_requests SET version = version WHERE id = '{other}'", null, default);
        upgrades.IsCompleted.ShouldBeFalse();
        await older.ExecuteAsync("COMMIT", null, default);
        await upgrades;
        (await CountAsync("context_key IS NULL")).ShouldBe(0);
        (await CountAsync($"id = '{locked}' AND request = '{{}}' AND concurrency IS NULL")).ShouldBe(1);
        (await Schema.CompareAsync(default)).IsNone.ShouldBeTrue();
    }

    [Theory]
    [InlineData("[]")]
    [InlineData("{\"validForMs\":\"soon\"}")]
    [InlineData("not JSON")]
    [InlineData("{\"title\":\"\\ud800\"}")]
    public async Task Damaged_request_gets_empty_columns(string request)
    {
        await ApprovedAsync();

        await Database.QueryAsync($"UPDATE approval_requests SET request = '{request}'");

        (await CountAsync("context_key = '' AND concurrency IS NULL")).ShouldBe(1);
    }

    [Fact]
    public async Task Indexes_that_read_the_json_are_dropped_after_the_last_older_node_has_stopped()
    {
        await ShouldHaveOnlyThePolicyIndexAsync();
        await Schema.RevertAsync(RollbackPlan.PreviousSchema, allowDataLoss: false, default);
        var ofOlderNode = await JsonIndexesAsync();
        await Database.QueryAsync($"""
            INSERT INTO cluster_nodes (id, state, version, schema_version, started_at, heartbeat_at, armed, akka_address, akka_uid)
            VALUES ('older', 'up', '0.6.0', {RollbackPlan.PreviousSchema}, now(), now() + interval '1 hour', 0, 'akka.tcp://older', 1)
            """);
        await Schema.PrepareAsync(default);
        var superseded = Services.GetServices<IRebuild>().OfType<SupersededIndexes>().Single();

        (await superseded.AdvanceAsync(default)).ShouldBe(RebuildStep.WaitsForOlderNodes);
        ofOlderNode.Count.ShouldBe(7);
        (await JsonIndexesAsync()).ShouldBe(ofOlderNode);

        await Database.QueryAsync("UPDATE cluster_nodes SET state = 'gone'");
        (await superseded.AdvanceAsync(default)).ShouldBe(RebuildStep.Complete);
        await ShouldHaveOnlyThePolicyIndexAsync();
        (await superseded.PendingAsync(default)).ShouldBeNull();
        (await RollbackPlan.ReadAsync(Services, RollbackPlan.PreviousSchema, default)).ShouldBeNull();
    }

    [Fact]
    public async Task Role_that_does_not_own_the_tables_starts_and_leaves_the_indexes_to_the_owner()
    {
        await Schema.RevertAsync(RollbackPlan.PreviousSchema, allowDataLoss: false, default);
        await Schema.PrepareAsync(default);
        await using var asRole = new PostgresDatabaseOf(await NewRoleAsync());

        var services = await asRole.ServicesAsync();

        (await services.GetRequiredService<IRebuildStatus>().PendingAsync(default)).ShouldBeEmpty();
        var ofOwner = await Services.GetRequiredService<IRebuildStatus>().PendingAsync(default);
        ofOwner.ShouldHaveSingleItem().Name.ShouldBe(SupersededIndexes.Name);
    }

    [Fact]
    public async Task Upgrade_plan_refuses_a_role_that_does_not_own_the_tables()
    {
        await Schema.RevertAsync(RollbackPlan.PreviousSchema, allowDataLoss: false, default);
        var options = new DatabaseOptions
        {
            Provider = DatabaseOptions.Postgres,
            ConnectionString = await NewRoleAsync(),
            TimeLimits = TestTimeLimits.High,
        };
        await using var services = new ServiceCollection().AddStorage(options).BuildServiceProvider();

        var refusal = await Should.ThrowAsync<SchemaException>(() => services.GetRequiredService<IUpgradePlan>().ReadAsync(default));

        refusal.Message.ShouldContain("postgres owns them");
    }

    protected override Task ForbidTriggersAsync() => Database.QueryAsync("""
        CREATE OR REPLACE FUNCTION fill_request_columns() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'forbidden'; END $$;
        CREATE OR REPLACE FUNCTION fill_group_columns() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'forbidden'; END $$
        """);

    /// <returns>The connection string of a role that can use the tables, but does not own them.</returns>
    private async Task<string> NewRoleAsync()
    {
        var role = $"server_{Guid.NewGuid():N}";
        await Database.QueryAsync($"""
            CREATE ROLE {role} LOGIN PASSWORD 'secret';
            GRANT ALL ON SCHEMA public TO {role};
            GRANT ALL ON ALL TABLES IN SCHEMA public TO {role}
            """);
        // The role connects to the server's own port, because the system tier's PgBouncer knows only one user.
        var port = (await Database.QueryAsync("SHOW port"))[0][0];
        return $"{ConnectionString};Port={port};Username={role};Password=secret";
    }

    private async Task MigrateWithoutFillAsync()
    {
        await Schema.RevertAsync(RollbackPlan.PreviousSchema, allowDataLoss: false, default);
        await using var connection = new NpgsqlConnection(ConnectionString);
        await connection.OpenAsync();
        await Migration.UpgradeAsync(connection, Services.GetRequiredService<SqlDatabase>(), progress: null, default);
    }

    /// <summary>Version 0.6.0 needs this index for its statistics, and cannot build it again.</summary>
    private async Task ShouldHaveOnlyThePolicyIndexAsync() =>
        (await JsonIndexesAsync()).ShouldHaveSingleItem().ShouldStartWith("CREATE INDEX approval_requests_policy ON");

    private async Task<List<string>> JsonIndexesAsync()
    {
        var indexes = await Database.QueryAsync("SELECT indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY indexname");
        return [.. indexes.Select(index => (string)index[0]!).Where(StoredJson.IsReadBy)];
    }
}
