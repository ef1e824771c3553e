using System.Collections.Concurrent;
using System.Data.Common;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Storage.Tests.Support;

public sealed class PostgresDatabaseOf : Database
{
    /// <summary>Ends what an earlier test left running: it may hold locks, or write into the next test. Sessions that do nothing stay.</summary>
    private const string EndSql = """
        SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity
        WHERE datname = current_database() AND pid <> pg_backend_pid() AND state <> 'idle'
        """;

    /// <summary>
    /// Removes the rows of earlier tests. The journal refuses this while its triggers work. Its positions begin at 1 again, also if a test has used some
    /// and left no row.
    /// </summary>
    private const string EmptySql = """
        DO $$
        DECLARE filled text;
        BEGIN
          PERFORM set_config('session_replication_role', 'replica', true);
          SELECT string_agg(relid::regclass::text, ', ') INTO filled FROM pg_stat_user_tables
          WHERE relname = 'approval_audit_log' OR (pg_relation_size(relid) > 0 AND relname NOT IN ('schema_migrations', 'approval_search_version', 'access_versions'));
          EXECUTE 'TRUNCATE ' || filled || ' RESTART IDENTITY';
        END $$
        """;

    private static readonly DatabaseTemplate Prepared = new(async connectionString =>
    {
        await using var database = new PostgresDatabaseOf(connectionString);
        await database.ServicesAsync();
    });

    private static readonly ConcurrentBag<PostgresDatabaseOf> Returned = [];

    private readonly bool isReused;
    private readonly NpgsqlDataSource queries;

    /// <summary>A database on a server that the test may stop.</summary>
    public PostgresDatabaseOf(string connectionString)
        : this(connectionString, "Pooling=false", isReused: false)
    {
    }

    private PostgresDatabaseOf(string connectionString, string pooling, bool isReused)
    {
        (ConnectionString, this.isReused) = (connectionString, isReused);
        queries = NpgsqlDataSource.Create($"{connectionString};{pooling}");
    }

    public string ConnectionString { get; }

    /// <summary>A database with the schema, which the test may change in any way.</summary>
    public static Task<PostgresDatabaseOf> NewAsync() => CopyAsync(isReused: false);

    /// <summary>
    /// A database with the schema and without rows, for a test that changes nothing but rows. Earlier tests may have used it, because a new one takes
    /// longer than most tests.
    /// </summary>
    public static async Task<PostgresDatabaseOf> EmptyAsync()
    {
        if (!Returned.TryTake(out var database))
            return await CopyAsync(isReused: true);
        // The services may be what still runs, and could go on with it.
        if ((await database.QueryAsync(EndSql)).Count > 0)
            await database.EndServicesAsync();
        await database.QueryAsync(EmptySql);
        return database;
    }

    public override DatabaseOptions Options(int queueCapacity = 8192) =>
        new() { Provider = DatabaseOptions.Postgres, ConnectionString = ConnectionString, QueueCapacity = queueCapacity, TimeLimits = TimeLimits };

    protected override string TablesSql => "SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'";

    protected override DbConnection NewConnection() => new NpgsqlConnection(ConnectionString + ";Pooling=false");

    public override async Task<IReadOnlyList<IReadOnlyList<object?>>> QueryAsync(string sql)
    {
        await using var connection = await queries.OpenConnectionAsync();
#pragma warning disable CA2100 // The tests write the SQL themselves, so it has no text from outside.
        await using var command = new NpgsqlCommand(sql, connection);
#pragma warning restore CA2100
        await using var reader = await command.ExecuteReaderAsync();
        return Rows(reader);
    }

    public override async ValueTask DisposeAsync()
    {
        if (isReused)
        {
            Returned.Add(this);
            return;
        }

        await EndServicesAsync();
        await queries.DisposeAsync();
    }

    /// <summary>Nobody stops the shared server, so one connection serves all queries of a test.</summary>
    private static async Task<PostgresDatabaseOf> CopyAsync(bool isReused) =>
        new(await ContractPooler.OverAsync(await Prepared.CopyAsync()), "Maximum Pool Size=1", isReused);
}
