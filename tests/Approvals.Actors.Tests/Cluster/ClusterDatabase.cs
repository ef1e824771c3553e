using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>A new database on a real PostgreSQL server, with the schema in place, for the nodes of one cluster.</summary>
internal sealed class ClusterDatabase
{
    /// <summary>A database with the schema. The others are copies of it, because a copy takes less time than the migrations.</summary>
    private static readonly Lazy<Task<string>> Template = new(PrepareTemplateAsync);

    private static int copies;

    private ClusterDatabase(string connectionString) => ConnectionString = connectionString;

    public string ConnectionString { get; }

    public static async Task<ClusterDatabase> NewAsync()
    {
        var settings = new NpgsqlConnectionStringBuilder(await Template.Value);
        var (template, copy) = (settings.Database, $"cluster_{Interlocked.Increment(ref copies)}");
        settings.Database = "postgres";
        await PostgresServer.ExecuteAsync(settings.ConnectionString, $"CREATE DATABASE {copy} TEMPLATE {template}");
        settings.Database = copy;
        return new ClusterDatabase(settings.ConnectionString);
    }

    public static DatabaseOptions Options(string connectionString, TimeLimits? limits = null) =>
        new() { Provider = DatabaseOptions.Postgres, ConnectionString = connectionString, TimeLimits = limits ?? TimeLimits.Standard };

    public Task ExecuteAsync(string sql) => PostgresServer.ExecuteAsync(ConnectionString, sql);

    /// <summary>Closes all connections at the end, because PostgreSQL copies no database that is in use.</summary>
    private static async Task<string> PrepareTemplateAsync()
    {
        var template = await SharedPostgres.CreateDatabaseAsync();
        await using var services = new ServiceCollection().AddStorage(Options(template, TestTimeLimits.High)).BuildServiceProvider();
        await services.GetRequiredService<ISchema>().PrepareAsync(CancellationToken.None);
        return template;
    }

    /// <summary>Runs the SQL in a transaction that stays open, and is rolled back when the result is disposed.</summary>
    public async Task<IAsyncDisposable> HoldAsync(string sql)
    {
        var connection = new NpgsqlConnection(ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
#pragma warning disable CA2100 // The SQL comes from tests only.
        await using var command = new NpgsqlCommand("BEGIN; " + sql, connection);
#pragma warning restore CA2100
        await command.ExecuteNonQueryAsync();
        return new OpenTransaction(connection);
    }

    /// <summary>No node can down another node until the result is disposed.</summary>
    public Task<IAsyncDisposable> PreventDowningAsync() => HoldAsync("SELECT pg_advisory_xact_lock(18419501744748129)");

    public async Task<T> ReadAsync<T>(string sql)
    {
        await using var connection = new NpgsqlConnection(ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
#pragma warning disable CA2100 // The SQL comes from tests only.
        await using var command = new NpgsqlCommand(sql, connection);
#pragma warning restore CA2100
        return (T)(await command.ExecuteScalarAsync())!;
    }

    private sealed class OpenTransaction(NpgsqlConnection connection) : IAsyncDisposable
    {
        /// <summary>Does not only close the connection, because the server notices that a little later, and keeps the locks until then.</summary>
        public async ValueTask DisposeAsync()
        {
            await using (connection)
            {
                await using var rollback = new NpgsqlCommand("ROLLBACK", connection);
                await rollback.ExecuteNonQueryAsync();
            }
        }
    }
}
