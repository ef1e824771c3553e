using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Storage.Migrations;

/// <summary>
/// Stores a <see cref="Retirement"/> as a row of <c>schema_migrations</c>. Every release refuses to start on a database with an
/// incompatible migration, so the mark needs no particular schema version.
/// </summary>
internal static class RetirementMark
{
    public const int Version = 1_000_000;

    public static readonly string DeleteSql = $"DELETE FROM schema_migrations WHERE version = {Version}";

    private const string Fence = "database_is_retired";

    /// <summary>A removed node exits at its next heartbeat.</summary>
    private const string RemoveNodesSql = "UPDATE cluster_nodes SET removed_at = clock_timestamp() WHERE removed_at IS NULL";

    /// <summary>
    /// A node that was suspended, cut off or starting has already checked the schema. These constraints refuse its registration, its
    /// events and its claims. Adding them also waits for the commits that are in progress.
    /// </summary>
    private static readonly (string Table, string Condition)[] Fences =
        [("cluster_nodes", "removed_at IS NOT NULL"), ("approval_audit_log", "false"), ("collected_decisions", "false")];

    /// <param name="connection">A database that has the table <c>schema_migrations</c>.</param>
    public static async Task<Retirement?> ReadAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var rows = await connection.QueryAsync(
            $"SELECT applied_at, checksum FROM schema_migrations WHERE version = {Version}",
            null, row => Parse(row.Time(0), row.GetString(1)), cancellationToken);
        if (rows is [var mark])
            return mark;
        if (MoveMarkerOf(connection) is { } marker && File.Exists(marker))
            return new Retirement(new DateTimeOffset(File.GetLastWriteTimeUtc(marker)), Successor: null, Attempt: "");
        return null;
    }

    /// <summary>Keeps an existing mark. Call it outside a transaction, so that the row stays even if the constraints fail.</summary>
    public static async Task WriteAsync(DbConnection connection, Retirement mark, CancellationToken cancellationToken)
    {
        var isPostgres = connection is NpgsqlConnection;
        if (isPostgres)
            await connection.ExecuteAsync("SET lock_timeout = '10s'; SET synchronous_commit = on", null, cancellationToken);
        await connection.ExecuteAsync(
            $"""
            INSERT INTO schema_migrations (version, name, checksum, applied_at, compatible_from)
            VALUES ({Version}, @name, @details, @at, {Version}) ON CONFLICT (version) DO NOTHING
            """,
            new { name = NameOf(mark), details = DetailsOf(mark), at = isPostgres ? (object)mark.At : mark.At.ToUnixTimeMilliseconds() },
            cancellationToken);
        if (!isPostgres)
            return;
        await connection.ExecuteAsync(RemoveNodesSql, null, cancellationToken);
        var fences = Fences.Select(fence =>
            $"ALTER TABLE IF EXISTS {fence.Table} DROP CONSTRAINT IF EXISTS {Fence}, "
            + $"ADD CONSTRAINT {Fence} CHECK ({fence.Condition}) NOT VALID");
        await connection.ExecuteAsync(string.Join(";\n", fences.Append(RemoveNodesSql)), null, cancellationToken);
    }

    /// <summary>Removes the row and the constraints, in the caller's transaction.</summary>
    public static async Task RemoveAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        await AllowWritesAsync(connection, cancellationToken);
        await connection.ExecuteAsync(DeleteSql, null, cancellationToken);
    }

    /// <summary>Removes only the constraints. The row still prevents startup.</summary>
    public static async Task AllowWritesAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        if (connection is not NpgsqlConnection)
            return;
        var tables = await connection.QueryAsync(
            $"SELECT conrelid::regclass::text FROM pg_constraint WHERE conname = '{Fence}' AND pg_table_is_visible(conrelid)",
            null, row => row.GetString(0), cancellationToken);
        foreach (var table in tables)
            await connection.ExecuteAsync($"ALTER TABLE {table} DROP CONSTRAINT {Fence}", null, cancellationToken);
    }

    /// <exception cref="SchemaException">The database is retired.</exception>
    public static void Refuse(SchemaDifference schema)
    {
        if (schema.Retirement is { } mark)
            throw new SchemaException(mark.Refusal);
    }

    /// <summary>Earlier releases print the name in their error.</summary>
    private static string NameOf(Retirement mark) =>
        $"retired (it was copied or replaced; {mark.Switch}; to return instead, use version 0.7.0 or later: {Retirement.Remedy})";

    private static string DetailsOf(Retirement mark) =>
        mark.Successor is { } successor ? $"{mark.Attempt}\n{successor.Provider}\n{successor.Description}" : mark.Attempt;

    private static Retirement Parse(DateTimeOffset at, string details) => details.Split('\n', 3) is [var attempt, var provider, var text]
        ? new Retirement(at, new DatabaseLocation(provider, text), attempt)
        : new Retirement(at, Successor: null, details);

    private static string? MoveMarkerOf(DbConnection connection) =>
        connection is SqliteConnection file ? SqliteFiles.MoveMarkerOf(file.DataSource) : null;
}
