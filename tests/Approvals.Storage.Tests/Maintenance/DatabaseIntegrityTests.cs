using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Application.Reading;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "CI")]
public sealed class DatabaseIntegrityTests
{
    [Fact]
    public async Task Sqlite_is_checked_while_a_server_holds_its_lock()
    {
        await using var file = new SqliteFile();
        await file.ServicesAsync();
        await using var doctor = file.Compose();
        var integrity = doctor.GetRequiredService<IDatabaseIntegrity>();

        (await integrity.FindDamageAsync(default)).ShouldBeEmpty();
        (await integrity.FindWriteObstacleAsync(default)).ShouldBeNull();
    }

    [Fact]
    public async Task Zeroed_page_is_named_and_fails_readiness_once_a_write_meets_it()
    {
        await using var file = new SqliteFile();
        await (await file.OpenAsync()).DisposeAsync();
        await file.ZeroRootPageAsync("approval_assignees");
        var services = await file.ServicesAsync();
        var integrity = services.GetRequiredService<IDatabaseIntegrity>();
        var reader = services.GetRequiredService<IApprovalReader>();
        (await integrity.FindDamageAsync(default)).ShouldHaveSingleItem().ShouldContain("table approval_assignees");
        await reader.PingAsync(default);

        var create = CommandSteps.Create(Guid.CreateVersion7(), TimeProvider.System.GetUtcNow());
        var journal = services.GetRequiredService<IJournal>();
        (await Should.ThrowAsync<JournalUnavailableException>(() => journal.AppendAsync(create, default))).Message.ShouldContain("damaged");

        await Should.ThrowAsync<JournalUnavailableException>(() => reader.PingAsync(default));
        (await integrity.FindWriteObstacleAsync(default)).ShouldNotBeNull().ShouldContain("is damaged");
    }

    [Fact]
    [Trait("Needs", "PostgreSQL")]
    public async Task Read_only_PostgreSQL_database_is_named()
    {
        var options = new DatabaseOptions
        {
            Provider = DatabaseOptions.Postgres,
            ConnectionString = await SharedPostgres.CreateDatabaseAsync(),
            TimeLimits = TestTimeLimits.High,
        };
        (await FindObstacleAsync(options)).ShouldBeNull();

        var name = new Npgsql.NpgsqlConnectionStringBuilder(options.ConnectionString).Database;
        await PostgresServer.ExecuteAsync(options.ConnectionString, $"ALTER DATABASE \"{name}\" SET default_transaction_read_only = on");

        (await FindObstacleAsync(options)).ShouldNotBeNull().ShouldContain("default_transaction_read_only");
    }

    private static async Task<string?> FindObstacleAsync(DatabaseOptions options)
    {
        await using var services = new ServiceCollection().AddStorage(options).BuildServiceProvider();
        var integrity = services.GetRequiredService<IDatabaseIntegrity>();
        (await integrity.FindDamageAsync(default)).ShouldBeEmpty();
        return await integrity.FindWriteObstacleAsync(default);
    }
}
