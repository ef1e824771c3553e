using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Approvals.Application.Journal;
using Approvals.Storage.Migrations;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Backups;

/// <summary>Reads the database that a restore replaces. Damage is the usual reason for a restore, so a failed read is only noted.</summary>
internal sealed class PreviousDatabase(DbConnection connection)
{
    private readonly SortedSet<string> unreadable = new(StringComparer.Ordinal);

    public SqlDialect Dialect { get; } = connection is SqliteConnection ? SqlDialect.Sqlite : SqlDialect.Postgres;

    /// <summary>Null for PostgreSQL.</summary>
    public string? FilePath => (connection as SqliteConnection)?.DataSource;

    /// <summary>The kinds of changes that could not be read completely.</summary>
    public IReadOnlyCollection<string> Unreadable => unreadable;

    /// <summary>The values of a row as the driver returns them, which is the form in which the restored database accepts them.</summary>
    public static object?[] ValuesOf(DbDataReader row) =>
        [.. Enumerable.Range(0, row.FieldCount).Select(column => row.IsDBNull(column) ? null : row.GetValue(column))];

    /// <summary>False for a table that an older version does not have.</summary>
    public async Task<bool> HasTableAsync(string subject, string table, CancellationToken cancellationToken)
    {
        var sql = Dialect.Either("SELECT 1 WHERE to_regclass(@table) IS NOT NULL", "SELECT 1 FROM sqlite_master WHERE name = @table");
        return await TryQueryAsync(subject, sql, new { table }, _ => true, cancellationToken) is [_, ..];
    }

    /// <summary>False for a column that an older version does not have.</summary>
    public async Task<bool> HasColumnAsync(string subject, string table, string column, CancellationToken cancellationToken)
    {
        var sql = Dialect.Either(
            "SELECT 1 FROM pg_attribute WHERE attrelid = to_regclass(@table) AND attname = @column",
            "SELECT 1 FROM pragma_table_info(@table) WHERE name = @column");
        return await TryQueryAsync(subject, sql, new { table, column }, _ => true, cancellationToken) is [_, ..];
    }

    /// <returns>Null if the read failed.</returns>
    public async Task<IReadOnlyList<T>?> TryQueryAsync<T>(
        string subject, string sql, object? values, Func<DbDataReader, T> read, CancellationToken cancellationToken)
    {
        try
        {
            return await connection.QueryAsync(sql, values, read, cancellationToken);
        }
        catch (Exception failure) when (IsDamage(failure))
        {
            MarkUnreadable(subject);
            return null;
        }
    }

    /// <returns>Null if the database is not retired, or if the read failed.</returns>
    public async Task<Retirement?> FindRetirementAsync(string subject, CancellationToken cancellationToken)
    {
        try
        {
            return await RetirementMark.ReadAsync(connection, cancellationToken);
        }
        catch (Exception failure) when (IsDamage(failure))
        {
            MarkUnreadable(subject);
            return null;
        }
    }

    /// <inheritdoc cref="DatabaseRetirement.RetireAsync(DbConnection, DatabaseLocation, string, CancellationToken)"/>
    public Task<RetirementResult> RetireAsync(DatabaseLocation successor, string attempt, CancellationToken cancellationToken) =>
        DatabaseRetirement.RetireAsync(connection, successor, attempt, cancellationToken);

    /// <summary>Returns the rows up to the first one that cannot be read.</summary>
    public async IAsyncEnumerable<object?[]> StreamAsync(
        string subject, string sql, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var rows = connection.StreamAsync(sql, null, ValuesOf, cancellationToken).GetAsyncEnumerator(cancellationToken);
        while (await TryMoveAsync())
            yield return rows.Current;

        async Task<bool> TryMoveAsync()
        {
            try
            {
                return await rows.MoveNextAsync();
            }
            catch (Exception failure) when (IsDamage(failure))
            {
                MarkUnreadable(subject);
                return false;
            }
        }
    }

    public void MarkUnreadable(string subject) => unreadable.Add(subject);

    private static bool IsDamage(Exception failure) =>
        failure is DbException or JsonException or FormatException or InvalidCastException or InvalidOperationException;
}
