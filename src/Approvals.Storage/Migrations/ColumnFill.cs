using System.Data.Common;
using System.Globalization;
using Approvals.Application.Journal;
using Approvals.Storage.Maintenance;

namespace Approvals.Storage.Migrations;

/// <summary>
/// The last step of an upgrade, which runs without the migration lock while older nodes keep serving. It fills the columns of migrations
/// 0057 and 0059 for the existing rows, and then builds the indexes. Any number of processes can run it, and each can be killed.
/// </summary>
internal sealed class ColumnFill(SqlDatabase database)
{
    public const int Version = 59;

    /// <summary>The name of the step among the missing migrations.</summary>
    public const string Name = "request columns";

    internal const int MaxRows = 250;

    /// <summary>Limits how long a batch of large requests holds its locks.</summary>
    private const int MaxBytes = 2_000_000;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private static readonly Table Requests = new("approval_requests", "requests", "id", "uuid", Json: "request", Marker: "context_key");
    private static readonly Table Groups = new("start_groups", "groups", "key", "text", Json: "state", Marker: "filled_revision");

    /// <summary>This pool has time limits, and plans that use indexes whatever the statistics say.</summary>
    private ISqlPool Pool => database.Deliveries;

    /// <summary>Adds this step to the missing migrations if it is unfinished, so that no command relies on the columns.</summary>
    public static async Task<SchemaDifference> AddIfUnfinishedAsync(
        DbConnection connection, SchemaDifference difference, CancellationToken cancellationToken)
    {
        if (difference.Lacks(Version) || await PositionAsync(connection, Requests, cancellationToken) is not { } position)
            return difference;
        var name = Name;
        if (position.Done < position.Total)
            name += string.Create(CultureInfo.InvariantCulture, $" ({position.Done:N0} of {position.Total:N0} requests filled)");
        else if (position.Total is not null)
            name += " (filled; their indexes are not built yet)";
        return difference with { Missing = [.. difference.Missing, name] };
    }

    /// <param name="applied">The migrations that were just applied.</param>
    /// <returns>The same, with this step if it was resumed.</returns>
    public async Task<SchemaDifference> FinishAsync(
        SchemaDifference applied, Action<long, string>? progress, CancellationToken cancellationToken)
    {
        progress ??= (_, _) => { };
        var isUnfinished = await PositionAsync(Requests, cancellationToken) is not null;
        if (isUnfinished)
        {
            await FillAsync(Requests, progress, cancellationToken);
            await FillAsync(Groups, progress, cancellationToken);
        }

        // Every start checks the indexes, because a rollback or an operator can have changed them.
        await BuildIndexesAsync(progress, cancellationToken);
        if (!isUnfinished)
            return applied;
        await Pool.ExecuteAsync("DELETE FROM column_fill", null, cancellationToken);
        return applied.Lacks(Version) ? applied : applied with { Missing = [.. applied.Missing, Name] };
    }

    private static async Task<Position?> PositionAsync(DbConnection connection, Table table, CancellationToken cancellationToken)
    {
        var rows = await connection.QueryAsync(
            "SELECT after_key, done, total FROM column_fill WHERE name = @Name", new { table.Name },
            row => new Position(row.GetString(0), row.GetInt64(1), row.IsDBNull(2) ? null : row.GetInt64(2)), cancellationToken);
        return rows.SingleOrDefault();
    }

    private Task<Position?> PositionAsync(Table table, CancellationToken cancellationToken) =>
        Pool.ReadAsync(connection => PositionAsync(connection, table, cancellationToken), cancellationToken);

    private async Task FillAsync(Table table, Action<long, string> progress, CancellationToken cancellationToken)
    {
        while (await PositionAsync(table, cancellationToken) is { } position)
        {
            var keys = await NextKeysAsync(table, position, cancellationToken);
            if (keys.Count == 0)
            {
                if (position.Done > 0)
                    await AnalyzeAsync(table, cancellationToken);
                return;
            }

            var total = Math.Max(position.Total ?? await CountAsync(table, cancellationToken), position.Done + keys.Count);
            if (await TryFillAsync(table, position.After, keys[^1], cancellationToken))
            {
                await Pool.ExecuteAsync(
                    """
                    UPDATE column_fill SET after_key = @last, done = done + @Count, total = @total WHERE name = @Name AND after_key = @After
                    """,
                    new { last = keys[^1], keys.Count, total, table.Name, position.After }, cancellationToken);
                progress(position.Done + keys.Count, $"of {total} {table.Noun} filled");
            }
            else
            {
                progress(position.Done, $"of {total} {table.Noun} filled");
                await Task.Delay(RetryInterval, cancellationToken);
            }
        }
    }

    private async Task<List<string>> NextKeysAsync(Table table, Position position, CancellationToken cancellationToken)
    {
        var rows = await Pool.QueryAsync(
            $"""
            SELECT CAST(t.{table.Key} AS text), coalesce(octet_length({table.Json}), 0) FROM {table.Name} t
            WHERE t.{table.Key} > {KeyOf(table, "@After")} ORDER BY t.{table.Key} LIMIT {MaxRows}
            """,
            new { position.After }, row => (Key: row.GetString(0), Bytes: row.GetInt32(1)), cancellationToken);
        var (keys, bytes) = (new List<string>(), 0L);
        foreach (var row in rows)
        {
            keys.Add(row.Key);
            bytes += row.Bytes;
            if (bytes >= MaxBytes)
                break;
        }

        return keys;
    }

    /// <summary>
    /// The update only fires the trigger, which reads the locked row, so it cannot undo an erasure. It never waits for a lock, so it cannot
    /// deadlock with a commit.
    /// </summary>
    /// <returns>False if a row was locked, and is still not filled.</returns>
    private async Task<bool> TryFillAsync(Table table, string after, string last, CancellationToken cancellationToken)
    {
        var dialect = database.Dialect;
        var unfilled = $"""
            SELECT {table.Key} FROM {table.Name}
            WHERE {table.Key} > {KeyOf(table, "@after")} AND {table.Key} <= {KeyOf(table, "@last")}
              AND {table.Marker} IS NULL AND {table.Json} IS NOT NULL
            """;
        var unlocked = $"{unfilled} {dialect.Lock("FOR NO KEY UPDATE SKIP LOCKED")}";
        await Pool.ExecuteAsync(
            $"UPDATE {table.Name} SET {table.Marker} = NULL WHERE {table.Key} {dialect.InQuery(unlocked)}",
            new { after, last }, cancellationToken);
        return await Pool.QueryAsync(unfilled, new { after, last }, _ => true, cancellationToken) is [];
    }

    private Task<long> CountAsync(Table table, CancellationToken cancellationToken) =>
        database.Unlimited.QuerySingleOrDefaultAsync($"SELECT count(*) FROM {table.Name}", null, row => row.GetInt64(0), cancellationToken);

    /// <summary>The new columns need statistics. Waiting for the lock could deadlock with another node's index build.</summary>
    private Task AnalyzeAsync(Table table, CancellationToken cancellationToken) => database.Dialect == SqlDialect.Postgres
        ? database.Unlimited.ExecuteAsync($"ANALYZE (SKIP_LOCKED) {table.Name}", null, cancellationToken)
        : Task.CompletedTask;

    private async Task BuildIndexesAsync(Action<long, string> progress, CancellationToken cancellationToken)
    {
        var pool = database.Unlimited;
        if (database.Dialect == SqlDialect.Sqlite)
        {
            await pool.TransactionAsync(file => IndexUpgrade.ApplyAsync(file, database.Dialect, cancellationToken), cancellationToken);
            return;
        }

        while (!await pool.ReadAsync(connection => IndexUpgrade.TryBuildAsync(connection, progress, cancellationToken), cancellationToken))
            await Task.Delay(RetryInterval, cancellationToken);
    }

    private string KeyOf(Table table, string parameter) => database.Dialect.Either($"CAST({parameter} AS {table.KeyType})", parameter);

    /// <param name="Json">The column from which the trigger fills the others.</param>
    /// <param name="Marker">A column that is null until the row is filled.</param>
    private sealed record Table(string Name, string Noun, string Key, string KeyType, string Json, string Marker);

    private sealed record Position(string After, long Done, long? Total);
}
