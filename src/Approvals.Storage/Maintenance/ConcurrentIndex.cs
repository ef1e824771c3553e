using System.Data.Common;

namespace Approvals.Storage.Maintenance;

/// <summary>A PostgreSQL index that is built without blocking writes. Queries return the same rows without it, only more slowly.</summary>
/// <param name="Definition">The part of <c>CREATE INDEX</c> that follows <c>ON</c>.</param>
internal sealed record ConcurrentIndex(string Name, string Definition)
{
    /// <summary>Not the migration lock: a build waits for older snapshots, such as that of a node that waits for that lock.</summary>
    private const long Lock = 0x4170_7072_496e_6478;

    /// <summary>For a new database, in which the build takes no time.</summary>
    public Task CreateAsync(DbConnection connection, CancellationToken cancellationToken) =>
        connection.ExecuteAsync($"CREATE INDEX IF NOT EXISTS {Name} ON {Definition}", null, cancellationToken);

    public async Task<bool> IsValidAsync(DbConnection connection, CancellationToken cancellationToken) =>
        await connection.QueryAsync(
            "SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass(@Name)",
            new { Name }, row => row.GetBoolean(0), cancellationToken)
        is [true];

    /// <summary>Builds the index unless it is valid. Returns false if another connection is building an index.</summary>
    /// <param name="connection">A connection that is not pooled, so that closing it releases the lock.</param>
    public async Task<bool> TryBuildAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        if (!await TryLockAsync(connection, cancellationToken))
            return false;
        if (await IsValidAsync(connection, cancellationToken))
            return true;

        // An interrupted build leaves an invalid index.
        await connection.ExecuteAsync($"DROP INDEX CONCURRENTLY IF EXISTS {Name}", null, cancellationToken);
        await connection.ExecuteAsync($"CREATE INDEX CONCURRENTLY {Name} ON {Definition}", null, cancellationToken);
        return true;
    }

    /// <summary>Drops the index if it exists. Returns false if another connection is building or dropping an index.</summary>
    /// <param name="connection">A connection that is not pooled, so that closing it releases the lock.</param>
    public static async Task<bool> TryDropAsync(DbConnection connection, string name, CancellationToken cancellationToken)
    {
        if (!await TryLockAsync(connection, cancellationToken))
            return false;
        await connection.ExecuteAsync($"DROP INDEX CONCURRENTLY IF EXISTS {name}", null, cancellationToken);
        return true;
    }

    private static async Task<bool> TryLockAsync(DbConnection connection, CancellationToken cancellationToken) =>
        await connection.QueryAsync("SELECT pg_try_advisory_lock(@Lock)", new { Lock }, row => row.GetBoolean(0), cancellationToken)
        is [true];
}
