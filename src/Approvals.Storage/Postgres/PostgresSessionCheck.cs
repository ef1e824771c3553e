using System.Data.Common;
using Approvals.Application.Maintenance;

namespace Approvals.Storage.Postgres;

/// <summary>Detects a connection pooler that does not keep the settings of a session.</summary>
internal sealed class PostgresSessionCheck(PostgresDatabase database) : ISessionSettings
{
    /// <exception cref="SchemaException">A pooler shares PostgreSQL sessions between connections.</exception>
    public static async Task RefuseSharedSessionsAsync(PostgresDatabase database, CancellationToken cancellationToken)
    {
        var plain = new PostgresPool(database.Plain);
        if (await SharesSessionsAsync(plain, cancellationToken))
        {
            throw new SchemaException(
                "A connection pooler shares PostgreSQL sessions between connections, which drops the server's timeouts and locks. "
                + "Switch the pooler to session mode (pool_mode = session in PgBouncer).");
        }
    }

    public async Task<IReadOnlyList<string>> FindDroppedAsync(CancellationToken cancellationToken)
    {
        // A shared session can have the right values by chance. Sharing also breaks prepared statements, so this test uses none.
        var plain = new PostgresPool(database.Plain);
        var isShared = await SharesSessionsAsync(plain, cancellationToken);
        database.RecordSharing(isShared);
        if (isShared)
            return [.. ((PostgresPool)database.Requests).Settings.Names.Order(StringComparer.Ordinal)];
        var dropped = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var pool in new[] { database.Requests, database.Background, database.Deliveries, database.Lists }.Cast<PostgresPool>())
        {
            var names = await pool.ReadAsync(session => pool.Settings.FindDroppedAsync(session, cancellationToken), cancellationToken);
            dropped.UnionWith(names);
        }

        return [.. dropped];
    }

    /// <summary>
    /// In transaction mode, a pooler gives the idle session of the first connection to the transaction of the second, or moves the first
    /// connection to a different session.
    /// </summary>
    private static Task<bool> SharesSessionsAsync(PostgresPool pool, CancellationToken cancellationToken) => pool.ReadAsync(
        async first =>
        {
            var backend = await BackendOfAsync(first, cancellationToken);
            var second = await pool.TransactionAsync(connection => BackendOfAsync(connection, cancellationToken), cancellationToken);
            return second == backend || await BackendOfAsync(first, cancellationToken) != backend;
        },
        cancellationToken);

    /// <summary>Includes the IP address, because two hosts of one connection string can use the same process ID.</summary>
    private static async Task<string> BackendOfAsync(DbConnection connection, CancellationToken cancellationToken) =>
        (await connection.QueryAsync(
            "SELECT concat(inet_server_addr(), ' ', pg_backend_pid())", null, row => row.GetString(0), cancellationToken))[0];
}
