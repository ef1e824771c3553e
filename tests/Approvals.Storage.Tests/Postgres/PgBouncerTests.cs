using System.Data.Common;
using Approvals.Application.Audit;
using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Storage.Postgres;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "Release")]
public sealed class PgBouncerTests
{
    [Fact]
    public async Task Tests_run_with_the_shipped_settings()
    {
        await using var bouncer = await PgBouncer.StartShippedAsync(await SharedPostgres.CreateDatabaseAsync());

        var settings = await bouncer.AdministerAsync("SHOW CONFIG");

        settings.ShouldContain("default_pool_size|180|");
        settings.ShouldContain("auth_type|scram-sha-256|");
    }

    [Theory]
    [InlineData(true, "")]
    [InlineData(false, "")]
    [InlineData(false, "ignore_startup_parameters = options")]
    public async Task Every_kind_of_connection_has_the_same_settings_as_without_a_pooler(bool isShipped, string setting)
    {
        var connectionString = await SharedPostgres.CreateDatabaseAsync();
        await using var bouncer = isShipped
            ? await PgBouncer.StartShippedAsync(connectionString, setting)
            : await PgBouncer.StartStockAsync(connectionString, setting);
        await using var pooled = new PostgresDatabaseOf(bouncer.Over(connectionString));
        await using var direct = new PostgresDatabaseOf(connectionString);
        var services = await pooled.ServicesAsync();

        var settings = await SettingsOfAsync(services);

        settings.ShouldBe(await SettingsOfAsync(await direct.ServicesAsync()));
        settings.ShouldContain($"Requests statement_timeout={5000 * pooled.TimeLimits.Factor}");
        settings.ShouldContain($"Writer lock_timeout={500 * pooled.TimeLimits.Factor}");
        settings.ShouldContain("Migrations synchronous_commit=on");
        settings.ShouldContain("View default_transaction_read_only=on");
        (await services.GetRequiredService<ISessionSettings>().FindDroppedAsync(default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Transaction_mode_is_reported_by_a_running_server_and_prevents_startup()
    {
        var connectionString = await SharedPostgres.CreateDatabaseAsync();
        await using var bouncer = await PgBouncer.StartShippedAsync(connectionString);
        await using var database = new PostgresDatabaseOf(bouncer.Over(connectionString));
        var services = await database.ServicesAsync();

        await bouncer.SetPoolModeAsync("transaction");

        (await services.GetRequiredService<ISessionSettings>().FindDroppedAsync(default)).ShouldContain("statement_timeout");
        var refusal = await Should.ThrowAsync<SchemaException>(services.GetRequiredService<ISchema>().PrepareAsync(default));
        refusal.Message.ShouldContain("pool_mode = session");
    }

    private static async Task<List<string>> SettingsOfAsync(IServiceProvider services)
    {
        var database = services.GetRequiredService<PostgresDatabase>();
        var settings = new List<string>();
        // Found by their type, so that the test covers every pool and source that is added.
        foreach (var property in typeof(PostgresDatabase).GetProperties())
        {
            var value = property.GetValue(database);
            if ((value is PostgresSource source ? new PostgresPool(source) : value) is ISqlPool pool)
                settings.AddRange(await pool.ReadAsync(connection => SettingsOfAsync(property.Name, connection), default));
        }

        await using var view = services.GetRequiredService<IJournalViewConnection>().Create();
        await view.OpenAsync();
        return [.. settings, .. await SettingsOfAsync("View", view)];
    }

    /// <summary>Leaves out the settings that PgBouncer itself repeats for each client.</summary>
    private static Task<IReadOnlyList<string>> SettingsOfAsync(string kind, DbConnection connection) => connection.QueryAsync(
        """
        SELECT name || '=' || setting FROM pg_settings
        WHERE source = 'session' AND name NOT IN ('application_name', 'client_encoding', 'DateStyle') ORDER BY name
        """,
        null, row => $"{kind} {row.GetString(0)}", default);
}
