using System.Data.Common;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Applies the <see cref="IndexChanges"/>, and drops the triggers that filled the columns of the requests. On an existing PostgreSQL
/// database, <see cref="SupersededObjects"/> drops them and the superseded indexes in the background.
/// </summary>
internal static class IndexUpgrade
{
    /// <summary>Applies all changes. It blocks writes, so it is for a new database, and for SQLite after the fill.</summary>
    public static async Task ApplyAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
    {
        await DropFillTriggersAsync(connection, dialect, cancellationToken);
        foreach (var name in IndexChanges.Superseded)
            await connection.ExecuteAsync($"DROP INDEX IF EXISTS {name}", null, cancellationToken);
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

    /// <summary><see cref="Migrations.ColumnFill"/> fires these triggers, so every request must be filled first.</summary>
    public static Task DropFillTriggersAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken) =>
        connection.ExecuteAsync(
            dialect.Either(
                "DROP FUNCTION IF EXISTS fill_request_columns() CASCADE",
                "DROP TRIGGER IF EXISTS approval_requests_fill; DROP TRIGGER IF EXISTS approval_requests_fill_new"),
            null, cancellationToken);
}
