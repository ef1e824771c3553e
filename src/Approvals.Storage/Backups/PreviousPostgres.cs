using System.Data.Common;
using Approvals.Domain.Audit;
using Approvals.Storage.Postgres;
using Approvals.Storage.Restores;
using Npgsql;

namespace Approvals.Storage.Backups;

/// <summary>Opens the database that an operator names as the previous one.</summary>
internal static class PreviousPostgres
{
    private const string IdentitySql = "SELECT concat(extract(epoch FROM pg_postmaster_start_time()), ' ', current_database())";

    /// <exception cref="DbException">The database cannot be reached.</exception>
    public static async Task<DbConnection> OpenAsync(string connectionString, CancellationToken cancellationToken)
    {
        var settings = new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false, CommandTimeout = 0 };
        var connection = new NpgsqlConnection(settings.ConnectionString);
        await connection.OpenAsync(cancellationToken);
        return connection;
    }

    public static async Task<bool> IsSameAsync(DbConnection previous, SqlDatabase restored, CancellationToken token)
    {
        var theirs = await previous.QueryAsync(IdentitySql, null, row => row.GetString(0), token);
        return theirs.SequenceEqual(await restored.Requests.QueryAsync(IdentitySql, null, row => row.GetString(0), token));
    }

    /// <summary>Identifies the carry-overs into a database, newest first. A dump or template copy of it has another OID.</summary>
    public static Task<IReadOnlyList<string>> ReadAttemptsAsync(SqlDatabase restored, CancellationToken token) =>
        restored.Unlimited.QueryAsync(
            $"""
            SELECT concat(d.oid, ' ', l.hash) FROM admin_log l, pg_database d
            WHERE d.datname = current_database() AND l.subject = '{RestoreEntries.Subject}' AND l.type = '{AdminChain.RestoreType}'
            ORDER BY l.position DESC
            """,
            null, row => row.GetString(0), token);

    /// <summary>A node on the previous database would accept restrictions that are never carried over.</summary>
    public static async Task RefuseIfInUseAsync(PreviousDatabase previous, CancellationToken token)
    {
        var nodes = await previous.TryQueryAsync("the nodes", PostgresDatabase.RunningNodes, null, row => row.GetString(0), token);
        if (nodes is [var node, ..])
            throw new InvalidOperationException($"Node {node} is still using the previous database. Stop all nodes, and try again.");
    }
}
