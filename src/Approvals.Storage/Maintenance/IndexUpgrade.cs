using System.Data.Common;

namespace Approvals.Storage.Maintenance;

/// <summary>Applies and reverts the <see cref="IndexChanges"/>. In a cluster, <see cref="SupersededIndexes"/> does the last step.</summary>
internal static class IndexUpgrade
{
    /// <summary>Applies all changes. It blocks writes, so it is for SQLite and for a new database.</summary>
    public static async Task ApplyAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
    {
        await DropAsync(connection, IndexChanges.SupersededIn(dialect), cancellationToken);
        foreach (var index in IndexChanges.AddedIn(dialect))
            await index.CreateAsync(connection, cancellationToken);
    }

    /// <summary>Builds the added indexes on PostgreSQL without blocking writes.</summary>
    /// <param name="connection">A connection that is not pooled.</param>
    /// <returns>False if another connection is building an index.</returns>
    public static async Task<bool> TryBuildAsync(
        DbConnection connection, Action<long, string> progress, CancellationToken cancellationToken)
    {
        var added = IndexChanges.AddedIn(SqlDialect.Postgres);
        foreach (var (built, index) in added.Index())
        {
            if (await index.IsValidAsync(connection, cancellationToken))
                continue;
            progress(built, $"of {added.Count} indexes built; each waits for older transactions");
            if (!await index.TryBuildAsync(connection, cancellationToken))
                return false;
        }

        return true;
    }

    /// <summary>Restores the indexes of version 0.6.0. No node may be running.</summary>
    public static async Task RevertAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
    {
        await DropAsync(connection, IndexChanges.AddedIn(dialect), cancellationToken);
        foreach (var index in IndexChanges.SupersededIn(dialect))
        {
            // An interrupted drop leaves an invalid index.
            if (dialect == SqlDialect.Postgres && !await index.IsValidAsync(connection, cancellationToken))
                await DropAsync(connection, [index], cancellationToken);
            await index.CreateAsync(connection, cancellationToken);
        }
    }

    private static async Task DropAsync(DbConnection connection, IEnumerable<ConcurrentIndex> indexes, CancellationToken cancellationToken)
    {
        foreach (var index in indexes)
            await connection.ExecuteAsync($"DROP INDEX IF EXISTS {index.Name}", null, cancellationToken);
    }
}
