using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Storage.Postgres;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresSafetyTests(PostgresFixture fixture) : IClassFixture<PostgresFixture>
{
    [Theory]
    [InlineData("fsync")]
    [InlineData("full_page_writes")]
    [InlineData("synchronous_commit")]
    public async Task Server_that_may_lose_acknowledged_commits_is_refused(string setting)
    {
        await fixture.Server.ConfigureAsync("RESET ALL");
        await fixture.Server.ConfigureAsync($"SET {setting} = off");
        var refused = await RefusalAsync(fixture.Server.ConnectionString("postgres"));
        refused.ShouldContain(setting + "=off");
        refused.ShouldNotContain("\n");
    }

    [Fact]
    public async Task Durable_storage_replaces_fsync_and_full_page_writes_but_not_synchronous_commit()
    {
        await fixture.Server.ConfigureAsync("RESET ALL");
        await fixture.Server.ConfigureAsync("SET fsync = off");
        await fixture.Server.ConfigureAsync("SET full_page_writes = off");
        var database = await fixture.Server.CreateDatabaseAsync();
        (await RefusalAsync(database)).ShouldContain("Database:DurableStorage");
        var options = new DatabaseOptions
        {
            Provider = DatabaseOptions.Postgres,
            ConnectionString = database,
            DurableStorage = true,
            TimeLimits = TestTimeLimits.High,
        };

        await PrepareAsync();

        await fixture.Server.ConfigureAsync("SET synchronous_commit = off");
        (await Should.ThrowAsync<SchemaException>(PrepareAsync)).Message.ShouldContain("synchronous_commit=off");

        async Task PrepareAsync()
        {
            await using var services = new ServiceCollection().AddStorage(options).BuildServiceProvider();
            await services.GetRequiredService<ISchema>().PrepareAsync(default);
        }
    }

    [Theory]
    [InlineData("ALTER DATABASE {0} SET synchronous_commit = off")]
    [InlineData("ALTER ROLE lazy IN DATABASE {0} SET synchronous_commit = off")]
    public async Task Unsafe_setting_of_a_database_or_role_is_refused(string statement)
    {
        var connectionString = await SharedPostgres.CreateDatabaseAsync();
        var name = new Npgsql.NpgsqlConnectionStringBuilder(connectionString).Database!;
        await PostgresServer.ExecuteAsync(
            connectionString, "DO $$ BEGIN CREATE ROLE lazy LOGIN SUPERUSER; EXCEPTION WHEN duplicate_object THEN NULL; END $$");
        await PostgresServer.ExecuteAsync(connectionString, string.Format(System.Globalization.CultureInfo.InvariantCulture, statement, name));
        (await RefusalAsync(new Npgsql.NpgsqlConnectionStringBuilder(connectionString) { Username = "lazy" }.ConnectionString))
            .ShouldContain("synchronous_commit=off");
    }

    [Fact]
    public async Task Schema_is_migrated_once_if_several_programs_start_concurrently()
    {
        await using var database = new PostgresDatabaseOf(await SharedPostgres.CreateDatabaseAsync());
        var all = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => database.OpenAsync()));
        (await database.QueryAsync("SELECT version FROM schema_migrations GROUP BY version HAVING count(*) > 1")).ShouldBeEmpty();
        foreach (var services in all)
            await services.DisposeAsync();
    }

    [Fact]
    public async Task Server_limits_the_time_of_statements_locks_and_idle_transactions_in_every_pool_but_the_unlimited_one()
    {
        await using var database = new PostgresDatabase(await SharedPostgres.CreateDatabaseAsync(), TimeProvider.System, timeLimits: TestTimeLimits.High);
        // Found by their type, so that the test covers every pool that is added.
        foreach (var pool in typeof(SqlDatabase).GetProperties().Where(property => property.PropertyType == typeof(ISqlPool)))
        {
            (await ((ISqlPool)pool.GetValue(database)!).ReadAsync(MissingLimitsAsync, default)).ShouldBe(
                pool.Name == nameof(SqlDatabase.Unlimited) ? "idle_in_transaction_session_timeout lock_timeout statement_timeout" : "", pool.Name);
        }

        await using var writer = await database.Writer.OpenConnectionAsync();
        (await MissingLimitsAsync(writer)).ShouldBe("", nameof(database.Writer));
    }

    [Fact]
    public async Task Connection_string_may_have_settings_of_pools_that_the_service_sets_itself() =>
        await new PostgresDatabase("Host=db;Minimum Pool Size=50", TimeProvider.System).DisposeAsync();

    /// <summary>The names of the limits that the session does not have.</summary>
    private static async Task<string> MissingLimitsAsync(DbConnection connection) => string.Join(' ', await connection.QueryAsync(
        """
        SELECT name FROM pg_settings
        WHERE name IN ('statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout') AND setting = '0' ORDER BY name
        """,
        null, row => row.GetString(0), default));

    private static async Task<string> RefusalAsync(string connectionString)
    {
        await using var services = new PostgresDatabaseOf(connectionString).Compose();
        return (await Should.ThrowAsync<SchemaException>(async () => await services.GetRequiredService<ISchema>().PrepareAsync(default))).Message;
    }
}
