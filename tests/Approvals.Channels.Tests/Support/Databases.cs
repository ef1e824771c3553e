using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Testing;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Channels.Tests.Support;

/// <summary>Creates databases of either provider without rows, and removes them.</summary>
internal static class Databases
{
    private static readonly DatabaseTemplate Prepared = new(connectionString => MigrateAsync(PostgresOptions(connectionString)));

    private static readonly SqliteTemplate PreparedFile = new(file => MigrateAsync(OptionsOf(DatabaseOptions.Sqlite, file)));

    public static async Task<DatabaseOptions> NewAsync(string provider) => provider == DatabaseOptions.Postgres
        ? PostgresOptions(await Prepared.CopyAsync())
        : OptionsOf(provider, PreparedFile.CopyTo(Directory.CreateTempSubdirectory("approvals-delivery-").FullName));

    public static void Remove(DatabaseOptions database)
    {
        if (database.Provider == DatabaseOptions.Sqlite)
            Directory.Delete(Path.GetDirectoryName(database.ConnectionString)!, recursive: true);
    }

    /// <summary>Makes the deliveries due that wait for a retry or a digest, as if their time had come.</summary>
    public static Task EndWaitsAsync(DatabaseOptions database) => ExecuteAsync(
        database, now => $"UPDATE approval_notifications SET next_attempt_at = {now} WHERE status = 'pending' AND lease_until IS NULL AND next_attempt_at > {now}");

    /// <summary>Makes the deliveries that wait for a digest due now. Retries keep their times.</summary>
    public static Task EndDigestWaitsAsync(DatabaseOptions database) => ExecuteAsync(database, now => $"""
        UPDATE approval_notifications SET next_attempt_at = {now}
        WHERE status = 'pending' AND held AND lease_until IS NULL AND next_attempt_at > {now}
        """);

    /// <summary>Ends all leases, as if their time had passed.</summary>
    public static Task ExpireLeasesAsync(DatabaseOptions database) => ExecuteAsync(
        database, now => $"UPDATE approval_notifications SET lease_until = {now}, next_attempt_at = {now} WHERE lease_until > {now}");

    /// <summary>Makes all remembered credentials in an SQLite database a day older, and so too old to confirm their groups.</summary>
    public static Task AgeCredentialsAsync(DatabaseOptions database) =>
        ExecuteAsync(database, _ => "UPDATE known_people SET seen_at = seen_at - 24 * 3600 * 1000");

    /// <summary>How many deliveries wait for a digest.</summary>
    public static async Task<long> CountHeldAsync(DatabaseOptions database)
    {
        await using var connection = ConnectionTo(database);
        return await connection.ExecuteScalarAsync<long>("SELECT count(*) FROM approval_notifications WHERE status = 'pending' AND held");
    }

    private static async Task MigrateAsync(DatabaseOptions database)
    {
        await using var services = new ServiceCollection().AddStorage(database).BuildServiceProvider();
        await services.GetRequiredService<ISchema>().PrepareAsync(CancellationToken.None);
    }

    private static DbConnection ConnectionTo(DatabaseOptions database) => database.Provider == DatabaseOptions.Postgres
        ? new NpgsqlConnection(database.ConnectionString + ";Pooling=false")
        : new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = database.ConnectionString, Pooling = false }.ConnectionString);

    /// <param name="statement">Makes the statement from the SQL expression for the database's current time.</param>
    private static async Task ExecuteAsync(DatabaseOptions database, Func<string, string> statement)
    {
        await using var connection = ConnectionTo(database);
        await connection.ExecuteAsync(statement(database.Provider == DatabaseOptions.Postgres ? "now()" : "CAST(unixepoch('subsec') * 1000 AS INTEGER)"));
    }

    private static DatabaseOptions PostgresOptions(string connectionString) => OptionsOf(DatabaseOptions.Postgres, connectionString);

    private static DatabaseOptions OptionsOf(string provider, string connectionString) =>
        new() { Provider = provider, ConnectionString = connectionString, TimeLimits = TestTimeLimits.High };
}
