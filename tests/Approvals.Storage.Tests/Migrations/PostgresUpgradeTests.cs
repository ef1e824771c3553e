using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Application.Maintenance;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Migrations;

[Trait("Tier", "CI")]
public sealed class PostgresUpgradeTests : JournalContract
{
    private const string Publish = "CREATE PUBLICATION everything FOR ALL TABLES";

    private ISchema Schema => Services.GetRequiredService<ISchema>();

    private RevocationIndex Index => Services.GetServices<IRebuild>().OfType<RevocationIndex>().Single();

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();

    [Fact]
    public async Task Every_table_has_a_primary_key_or_replica_identity()
    {
        var tables = await Database.QueryAsync(
            """
            SELECT relname::text, relreplident = 'f' OR EXISTS (
              SELECT FROM pg_index WHERE indrelid = c.oid AND ((relreplident = 'd' AND indisprimary) OR indisreplident))
            FROM pg_class c WHERE relkind IN ('r', 'p') AND relnamespace = current_schema()::regnamespace
            """);

        tables.Select(table => table[0]).ShouldContain("approval_search_version");
        tables.Where(table => table[1] is false).Select(table => table[0]).ShouldBeEmpty();
    }

    /// <summary>Migrations 0011 and 0022 update the table without a key. Version 0.2.0 gets stuck after migration 0035.</summary>
    [Theory]
    [InlineData(10)]
    [InlineData(28)]
    [InlineData(35)]
    public async Task Upgrade_works_with_a_publication_for_all_tables(int from)
    {
        await CreatedAsync();
        await Database.UseSchemaAsync(from);
        await Database.QueryAsync("UPDATE approval_search_version SET version = 3");
        await Database.QueryAsync($"ALTER TABLE approval_search_version REPLICA IDENTITY DEFAULT; {Publish}");
        var plan = Services.GetRequiredService<IUpgradePlan>();
        var steps = await plan.ReadAsync(default);
        steps[0].Name.ShouldBe("replica identity of approval_search_version");
        steps.Where(step => step.IsRebuild).Select(step => step.Name)
            .ShouldBe(["revocation index", "history index", "index layout", "request state", "search index"]);

        await Schema.PrepareAsync(default);
        await Services.FinishRebuildsAsync();

        (await plan.ReadAsync(default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task New_database_with_a_publication_for_all_tables_answers_the_probe_and_is_migrated()
    {
        await using var database = new PostgresDatabaseOf(await SharedPostgres.CreateDatabaseAsync());
        await database.QueryAsync(Publish);
        await using var services = database.Compose();
        var status = services.GetRequiredService<IRebuildStatus>();
        await services.GetRequiredService<IDatabaseProbe>().PingAsync(default);
        (await status.PendingAsync(default)).ShouldBeEmpty();

        await services.GetRequiredService<ISchema>().PrepareAsync(default);

        (await services.GetRequiredService<IUpgradePlan>().ReadAsync(default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Index_build_lets_writes_through_and_replaces_the_index_of_an_interrupted_build()
    {
        var approval = await CreatedAsync();
        await Database.UseSchemaAsync(35);
        await Schema.PrepareAsync(default);
        (await Index.PendingAsync(default)).ShouldNotBeNull();

        // An open write keeps the build from finishing.
        await using (var writer = new NpgsqlConnection(((PostgresDatabaseOf)Database).ConnectionString + ";Pooling=false"))
        {
            await writer.OpenAsync();
            await writer.ExecuteAsync("BEGIN; LOCK approval_audit_log IN ROW EXCLUSIVE MODE", null, default);
            using var stop = new CancellationTokenSource();
            var building = Index.AdvanceAsync(stop.Token);
            await Eventually.Async(async () => await IndexValidityAsync() is false);
            (await Index.AdvanceAsync(default)).ShouldBe(RebuildStep.Busy);
            (await AppendAsync(CommandSteps.Next(approval, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
            await stop.CancelAsync();
            await Should.ThrowAsync<OperationCanceledException>(building);
        }

        (await IndexValidityAsync()).ShouldBe(false);
        var cancelled = new HistoryFilter { Limit = 10 };
        var reader = Services.GetRequiredService<IApprovalReader>();
        (await reader.HistoryAsync(Some.Ann, cancelled, default)).Items.ShouldHaveSingleItem();
        (await reader.HistoryAsync(Some.Ann, cancelled with { EffectiveStatus = EffectiveStatus.Revoked }, default)).Items.ShouldBeEmpty();
        await Eventually.Async(async () => await Index.AdvanceAsync(default) == RebuildStep.Complete);
        (await IndexValidityAsync()).ShouldBe(true);
    }

    [Fact]
    public async Task Upgrade_from_0_5_0_leaves_the_history_indexes_to_the_background()
    {
        const string Indexes = "SELECT indexdef FROM pg_indexes WHERE tablename = 'approval_requests' ORDER BY indexname";
        var ofNewDatabase = (await Database.QueryAsync(Indexes)).Select(row => row[0]).ToList();
        var approval = await CreatedAsync();
        (await AppendAsync(CommandSteps.Next(approval, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        await Database.UseSchemaAsync(52);
        var ofRelease = (await Database.QueryAsync(Indexes)).Select(row => row[0]).ToList();

        await Schema.PrepareAsync(default);

        var afterUpgrade = (await Database.QueryAsync(Indexes)).Select(row => row[0]).ToList();
        ofRelease.ShouldBeSubsetOf(afterUpgrade);
        var built = afterUpgrade.Except(ofRelease);
        built.Select(definition => ((string)definition!).Split(' ')[2])
            .ShouldBe(IndexChanges.AddedIn(SqlDialect.Postgres).Select(index => index.Name), ignoreOrder: true);
        ofRelease.Count.ShouldBeLessThan(ofNewDatabase.Count);
        var byPeople = new HistoryFilter { Limit = 10, IsAutomatic = false };
        (await Services.GetRequiredService<IApprovalReader>().HistoryAsync(Some.Ann, byPeople, default)).Items.ShouldHaveSingleItem();
        await Services.FinishRebuildsAsync();
        (await Database.QueryAsync(Indexes)).Select(row => row[0]).ShouldBe(ofNewDatabase);
    }

    private async Task<bool?> IndexValidityAsync() => (bool?)(await Database.QueryAsync(
        "SELECT bool_and(indisvalid) FROM pg_index WHERE indexrelid = to_regclass('approval_audit_log_revoked')"))[0][0];
}
