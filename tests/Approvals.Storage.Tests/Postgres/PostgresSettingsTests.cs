using System.Globalization;
using Approvals.Application.Changes;
using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Storage.Postgres;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

/// <summary>A server, database, role or connection string with defaults of its own does not change what the service does.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresSettingsTests
{
    /// <summary>Defaults that somebody sets for other programs, and that would each change an answer, fail a statement or lose a commit.</summary>
    [Theory]
    [InlineData(
        "default_transaction_isolation = 'serializable'", "default_transaction_deferrable = on", "row_security = off", "plan_cache_mode = 'force_generic_plan'",
        "search_path = elsewhere, public", "client_encoding = 'LATIN1'", "client_min_messages = 'error'")]
    [InlineData(
        "default_transaction_isolation = 'repeatable read'", "statement_timeout = '1ms'", "lock_timeout = '1ms'", "idle_in_transaction_session_timeout = '1ms'",
        "transform_null_equals = on", "array_nulls = off")]
    [InlineData(
        "DateStyle = 'SQL, DMY'", "IntervalStyle = 'sql_standard'", "TimeZone = 'Asia/Kathmandu'", "standard_conforming_strings = off", "bytea_output = 'escape'",
        "extra_float_digits = -15")]
    public async Task Defaults_of_the_database_change_nothing(params string[] settings)
    {
        var connectionString = await SharedPostgres.CreateDatabaseAsync();
        await PostgresServer.ExecuteAsync(
            connectionString, "CREATE SCHEMA elsewhere;" + string.Concat(settings.Select(setting => $"ALTER DATABASE {NameOf(connectionString)} SET {setting};")));
        await using var database = new PostgresDatabaseOf(connectionString);
        await using var services = await database.OpenAsync();
        var journal = services.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        Math.Abs((now - TimeProvider.System.GetUtcNow()).TotalMinutes).ShouldBeLessThan(1);

        var create = CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request(min: 1) with { Title = @"C:\temp ü€ O'Brien" }, key: "order-1"));
        (await journal.AppendAsync(create, default)).Accepted.ShouldBeTrue();
        (await journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(key: "order-1")), default)).Rejection.ShouldBe(Rejection.Key);
        (await journal.AppendAsync(CommandSteps.Next(create.After, now, Some.Approve(Some.Ann)), default)).Accepted.ShouldBeTrue();
        var found = (await services.GetRequiredService<IApprovalReader>().FindAsync(create.Id, default)).ShouldBeOfType<Approval.Decided>();
        (found.Request.Title, found.CreatedAt).ShouldBe((@"C:\temp ü€ O'Brien", create.After.CreatedAt));
        (await services.GetRequiredService<IEventLog>().ReadAsync(0, [], 10, default)).Rows.Count.ShouldBe(found.Version);
        await CommitsAreSafeAsync(services);
    }

    [Theory]
    [InlineData("ALTER DATABASE {0} SET synchronous_commit = {1}")]
    [InlineData("ALTER ROLE CURRENT_USER IN DATABASE {0} SET synchronous_commit = {1}")]
    public async Task Commits_wait_for_a_synchronous_standby_whatever_the_database_or_role_says(string statement)
    {
        foreach (var weaker in new[] { "local", "remote_write" })
        {
            var connectionString = await SharedPostgres.CreateDatabaseAsync();
            await PostgresServer.ExecuteAsync(connectionString, string.Format(CultureInfo.InvariantCulture, statement, NameOf(connectionString), weaker));
            await using var database = new PostgresDatabaseOf(connectionString);
            await using var services = await database.OpenAsync();
            await CommitsAreSafeAsync(services);
        }
    }

    [Theory]
    [InlineData("local")]
    [InlineData("remote_write")]
    public async Task Commits_wait_for_a_synchronous_standby_whatever_the_connection_string_says(string weaker)
    {
        await using var database = new PostgresDatabaseOf(await SharedPostgres.CreateDatabaseAsync() + $";Options=-c synchronous_commit={weaker}");
        await using var services = await database.OpenAsync();
        await CommitsAreSafeAsync(services);
    }

    [Fact]
    public async Task Settings_are_applied_once_per_connection_and_a_dropped_setting_is_reported()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = database.Compose();
        var check = services.GetRequiredService<ISessionSettings>();
        (await check.FindDroppedAsync(default)).ShouldBeEmpty();

        await services.GetRequiredService<PostgresDatabase>().Deliveries.ExecuteAsync("RESET lock_timeout; RESET jit", null, default);

        (await check.FindDroppedAsync(default)).ShouldBe(["jit", "lock_timeout"]);
    }

    [Fact]
    public async Task No_session_compiles_its_plans()
    {
        await using var database = new PostgresDatabaseOf(await SharedPostgres.CreateDatabaseAsync() + ";Options=-c jit=on");
        await using var services = await database.OpenAsync();
        var pools = services.GetRequiredService<PostgresDatabase>();

        foreach (var pool in new[] { pools.Requests, pools.Lists, pools.Reports, pools.Deliveries, pools.Background, pools.Unlimited })
            (await pool.QueryAsync("SHOW jit", null, row => row.GetString(0), default)).ShouldBe(["off"]);
    }

    private static async Task CommitsAreSafeAsync(IServiceProvider services)
    {
        var database = services.GetRequiredService<PostgresDatabase>();
        await using var writer = await database.Writer.OpenConnectionAsync();
        foreach (var (name, right) in new[] { ("synchronous_commit", "on"), ("default_transaction_isolation", "read committed") })
        {
            (await writer.QueryAsync("SELECT current_setting(@name)", new { name }, row => row.GetString(0), default)).ShouldBe([right], name);
            (await database.Background.QueryAsync("SELECT current_setting(@name)", new { name }, row => row.GetString(0), default)).ShouldBe([right], name);
        }
    }

    private static string NameOf(string connectionString) => new NpgsqlConnectionStringBuilder(connectionString).Database!;
}
