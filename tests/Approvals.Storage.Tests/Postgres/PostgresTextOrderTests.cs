using Approvals.Application.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>A database whose default is the order of a language. An update of the operating system, or of ICU, changes that order.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresTextOrderTests : IAsyncLifetime
{
    private PostgresDatabaseOf database = null!;

    public async Task InitializeAsync()
    {
        var template = await SharedPostgres.CreateDatabaseAsync();
        var settings = new NpgsqlConnectionStringBuilder(template) { Database = $"ordered_{Guid.NewGuid():N}" };
        await PostgresServer.ExecuteAsync(template, $"CREATE DATABASE {settings.Database} TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-US'");
        database = new PostgresDatabaseOf(settings.ConnectionString);
    }

    public async Task DisposeAsync() => await database.DisposeAsync();

    [Fact]
    public async Task No_index_of_the_service_depends_on_the_order_of_a_language()
    {
        await using var services = await database.OpenAsync();
        (await UpdateOrderAsync(services)).ShouldBeEmpty();
        await database.QueryAsync("CREATE TABLE reports (name text PRIMARY KEY)");
        (await UpdateOrderAsync(services)).ShouldBe(["reports_pkey"]);
    }

    [Fact]
    public async Task Indexes_of_the_version_before_are_found_until_they_are_built_again()
    {
        await using var services = await database.OpenAsync();
        var schema = services.GetRequiredService<ISchema>();
        await database.UseSchemaAsync(14);
        (await UpdateOrderAsync(services)).ShouldContain("approval_requests_key");
        await schema.PrepareAsync(default);
        (await UpdateOrderAsync(services)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Upgrade_leaves_no_column_without_statistics()
    {
        await using var services = await database.OpenAsync();
        var schema = services.GetRequiredService<ISchema>();
        await database.UseSchemaAsync(14);
        await database.QueryAsync("""
            INSERT INTO approval_requests (id, requester, priority, allow_self_approval, created_at, workflow_id, title, request, version, stage, escalation_level, status, updated_at, state, head_hash)
            SELECT gen_random_uuid(), 'user:ci', 1, false, now(), 'deploy', 'Deploy', '{}', 1, 0, 0, 'pending', now(), '{}', '' FROM generate_series(1, 100);
            ANALYZE
            """);
        var before = await ColumnsAsync();
        before.ShouldContain("requester");
        await schema.PrepareAsync(default);
        var all = await database.QueryAsync(
            "SELECT column_name::text FROM information_schema.columns WHERE table_name = 'approval_requests'");
        (await ColumnsAsync()).ShouldBe(all.Select(row => (string)row[0]!), ignoreOrder: true);

        async Task<IReadOnlyList<string>> ColumnsAsync() =>
            [.. (await database.QueryAsync("SELECT attname::text FROM pg_stats WHERE tablename = 'approval_requests' ORDER BY attname")).Select(row => (string)row[0]!)];
    }

    /// <summary>Makes the server believe that the database was created with an older version of ICU.</summary>
    private async Task<IReadOnlyList<string>> UpdateOrderAsync(IServiceProvider services)
    {
        await database.QueryAsync("UPDATE pg_database SET datcollversion = '1' WHERE datname = current_database()");
        return await services.GetRequiredService<ISchema>().OutdatedIndexesAsync(default);
    }
}
