using System.Data.Common;
using Approvals.Application.Maintenance;
using Npgsql;

namespace Approvals.Storage.Maintenance;

/// <summary>Reports what PostgreSQL itself knows, without reading any table.</summary>
internal sealed class PostgresIntegrity(SqlDatabase database) : IDatabaseIntegrity
{
    /// <summary>
    /// SQL cannot read the free disk space, so this query spills about 250 kB to a temporary file in the database's tablespace. Unlike a
    /// table, the file needs no privilege and writes no WAL.
    /// </summary>
    private const string DiskProbeSql = """
        SELECT set_config('work_mem', '64kB', true), set_config('temp_tablespaces', '', true);
        SELECT count(*) FROM generate_series(1, 18000)
        """;

    public Task<IReadOnlyList<string>> FindDamageAsync(CancellationToken cancellationToken) => database.Requests.QueryAsync(
        "SELECT checksum_failures FROM pg_stat_database WHERE datname = current_database() AND checksum_failures > 0",
        null,
        row => $"PostgreSQL has counted {row.GetInt64(0)} checksum failures in this database. Its log names the damaged files.",
        cancellationToken);

    public async Task<string?> FindWriteObstacleAsync(CancellationToken cancellationToken) =>
        await FindReadOnlyCauseAsync(cancellationToken)
        ?? await database.Requests.ReadAsync(connection => ProbeDiskAsync(connection, cancellationToken), cancellationToken);

    private static async Task<string?> ProbeDiskAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        try
        {
            await connection.ExecuteAsync(DiskProbeSql, null, cancellationToken);
            return null;
        }
        catch (PostgresException fault) when (fault.SqlState == PostgresErrorCodes.DiskFull)
        {
            return "The disk of the PostgreSQL server is full. Free up space.";
        }
        catch (PostgresException fault) when (fault.SqlState == PostgresErrorCodes.ConfigurationLimitExceeded)
        {
            // temp_file_limit forbids the probe, which says nothing about the disk.
            return null;
        }
    }

    private Task<string?> FindReadOnlyCauseAsync(CancellationToken cancellationToken) => database.Requests.QuerySingleOrDefaultAsync(
        "SELECT pg_is_in_recovery() WHERE current_setting('transaction_read_only') = 'on'",
        null,
        row => row.GetBoolean(0)
            ? "The PostgreSQL server is a read-only standby. Connect to the primary."
            : "PostgreSQL is read-only, because default_transaction_read_only is on. Some hosting services set it when the disk is full.",
        cancellationToken);
}
