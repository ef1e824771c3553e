using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Migrations;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Migrations;

[Trait("Tier", "CI")]
public sealed class PostgresRequestColumnsTests : RequestColumnsContract
{
    private string ConnectionString => ((PostgresDatabaseOf)Database).ConnectionString + ";Pooling=false";

    protected override string ObjectsSql => """
        SELECT indexname::text, indexdef FROM pg_indexes WHERE tablename = 'approval_requests'
        UNION ALL SELECT tgname::text, pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = 'approval_requests'::regclass ORDER BY 1
        """;

    private SupersededObjects Superseded => Services.GetServices<IRebuild>().OfType<SupersededObjects>().Single();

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
        await Database.UseSchemaAsync(WithoutColumns);
        // With a workflow, an index of that schema would refuse the request.
        await Database.QueryAsync($"UPDATE approval_requests SET request = '{request}', workflow_id = NULL");

        await Schema.PrepareAsync(default);

        (await CountAsync("context_key = '' AND concurrency IS NULL")).ShouldBe(1);
    }

    [Fact]
    public async Task Triggers_stay_until_the_fill_has_ended()
    {
        await ApprovedAsync();
        await MigrateWithoutFillAsync();

        (await Superseded.AdvanceAsync(default)).ShouldBe(RebuildStep.Busy);

        await Schema.PrepareAsync(default);
        (await CountAsync("concurrency = 'ida'")).ShouldBe(1);
    }

    [Fact]
    public async Task Drop_of_the_triggers_gives_way_to_an_open_transaction_and_is_repeated()
    {
        await UpgradeWithoutDropsAsync();
        await Database.QueryAsync($"DROP INDEX IF EXISTS {string.Join(", ", IndexChanges.Superseded)}");
        await using var other = new NpgsqlConnection(ConnectionString);
        await other.OpenAsync();
        await other.ExecuteAsync("BEGIN; LOCK approval_requests IN ROW EXCLUSIVE MODE", null, default);

        (await Superseded.AdvanceAsync(default)).ShouldBe(RebuildStep.Busy);
        await ApprovedAsync();
        await other.ExecuteAsync("COMMIT", null, default);

        await Services.FinishRebuildsAsync();
        (await JsonReadersAsync()).ShouldBeEmpty();
        (await Superseded.PendingAsync(default)).ShouldBeNull();
    }

    [Fact]
    public async Task Role_that_does_not_own_the_tables_starts_and_leaves_the_indexes_to_the_owner()
    {
        await UpgradeWithoutDropsAsync();
        await using var asRole = new PostgresDatabaseOf(await NewRoleAsync());

        var services = await asRole.ServicesAsync();

        (await services.GetRequiredService<IRebuildStatus>().PendingAsync(default)).ShouldBeEmpty();
        var ofOwner = await Services.GetRequiredService<IRebuildStatus>().PendingAsync(default);
        ofOwner.ShouldHaveSingleItem().Name.ShouldBe(SupersededObjects.Name);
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

    /// <returns>The connection string of a role that can use the tables, but does not own them.</returns>
    private async Task<string> NewRoleAsync()
    {
        var role = $"server_{Guid.NewGuid():N}";
        await Database.QueryAsync($"""
            CREATE ROLE {role} LOGIN PASSWORD 'secret';
            GRANT ALL ON SCHEMA public TO {role};
            GRANT ALL ON ALL TABLES IN SCHEMA public TO {role}
            """);
        // The role connects to the server's own port, because the release tier's PgBouncer knows only one user.
        var port = (await Database.QueryAsync("SHOW port"))[0][0];
        return $"{ConnectionString};Port={port};Username={role};Password=secret";
    }

    /// <summary>Upgrades the schema of version 0.7.0, and finishes every rebuild except the drop of the superseded objects.</summary>
    private async Task UpgradeWithoutDropsAsync()
    {
        await Database.UseSchemaAsync(ColumnFill.Version);
        await Schema.PrepareAsync(default);
        foreach (var rebuild in Services.GetServices<IRebuild>().Where(rebuild => rebuild is not SupersededObjects))
            (await rebuild.AdvanceUntilStoppedAsync()).ShouldBe(RebuildStep.Complete);
    }

    private async Task MigrateWithoutFillAsync()
    {
        await Database.UseSchemaAsync(WithoutColumns);
        await using var connection = new NpgsqlConnection(ConnectionString);
        await connection.OpenAsync();
        await Migration.UpgradeAsync(connection, Services.GetRequiredService<SqlDatabase>(), progress: null, default);
    }
}
