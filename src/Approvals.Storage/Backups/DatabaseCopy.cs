using System.Data.Common;
using System.Text.Json;
using Approvals.Application.Journal;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Migrations;
using Approvals.Storage.Restores;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Backups;

/// <summary>
/// Copies everything from SQLite to PostgreSQL or back, in one transaction, and retires the source. Every table that both have is
/// copied, with the columns that both have. Positions in the journal stay, because the signed roots name them.
/// </summary>
public static class DatabaseCopy
{
    /// <summary>Tables whose rows are made anew, because the databases keep them in different forms.</summary>
    private static readonly string[] Derived =
        ["schema_migrations", "access_versions", "approval_search", "approval_search_version", "search_rebuild", "column_fill"];

    /// <param name="source">The storage services of the database to copy.</param>
    /// <param name="target">The storage services of an empty database of the other kind.</param>
    /// <param name="isTrial">True to leave the source unchanged, and to record the copy as an incomplete restore instead.</param>
    /// <exception cref="SchemaException">A database is in use or retired, has another schema, or the target is not empty.</exception>
    public static async Task<CopyResult> RunAsync(
        IServiceProvider source, IServiceProvider target, bool isTrial, CancellationToken cancellationToken)
    {
        var (read, write) = (source.GetRequiredService<SqlDatabase>(), target.GetRequiredService<SqlDatabase>());
        if (read.Dialect == write.Dialect)
        {
            throw new SchemaException(
                "This command copies only between SQLite and PostgreSQL. "
                + "Use pg_dump to copy PostgreSQL to PostgreSQL, or 'VACUUM INTO' to copy SQLite to SQLite.");
        }

        var sourceSchema = await source.GetRequiredService<ISchema>().CompareAsync(cancellationToken);
        RetirementMark.Refuse(sourceSchema);
        if (sourceSchema.Missing.Count > 0)
        {
            throw new SchemaException(
                "The source database schema is not up to date. "
                + "Check that you specified the right database, and run 'db migrate' on it first.");
        }

        await read.ClaimAsync(cancellationToken);
        var targetSchema = await target.GetRequiredService<ISchema>().PrepareAsync(cancellationToken);
        // Because this program does not know what a newer one stores, the copy could be incomplete.
        if (sourceSchema.Newer.Count > 0 || targetSchema.Newer.Count > 0)
            throw new SchemaException("One of the databases has a schema from a newer server version. Use that version to copy it.");
        await write.ClaimAsync(cancellationToken);
        var tables = await TablesAsync(read, write, cancellationToken);
        var filled = await write.Unlimited.QueryAsync(
            string.Join(" UNION ALL ", tables.Select(table => $"SELECT '{table.Name}' WHERE EXISTS (SELECT 1 FROM {table.Name})")),
            null, row => row.GetString(0), cancellationToken);
        if (filled.Count > 0)
            throw new SchemaException($"The target database is not empty: table {filled[0]} contains rows. Use an empty database.");
        return isTrial
            ? await RehearseAsync(read, write, tables, cancellationToken)
            : await MoveAsync(read, write, target.GetRequiredService<DatabaseOptions>().Locate(), tables, cancellationToken);
    }

    /// <summary>Commits the restore together with the rows, so that a kill never leaves a copy with usable approvals.</summary>
    private static async Task<CopyResult> RehearseAsync(
        SqlDatabase read, SqlDatabase write, IReadOnlyList<Table> tables, CancellationToken cancellationToken)
    {
        var rows = await read.SnapshotAsync(
            reader => write.Unlimited.TransactionAsync(writer => FillAsync(reader, writer), cancellationToken), cancellationToken);
        return new CopyResult(rows, Retirement: null);

        async Task<IReadOnlyDictionary<string, long>> FillAsync(DbConnection reader, DbConnection writer)
        {
            var copied = await CopyAsync(reader, writer, write.Dialect, tables, cancellationToken);
            await new RestoreRows(write.Dialect).StartAsync(writer, cancellationToken);
            await RestoreRows.LeaveIncompleteAsync(writer, isFinal: true, cancellationToken);
            return copied;
        }
    }

    /// <summary>Retires the source first, so that a kill never leaves two usable databases.</summary>
    private static async Task<CopyResult> MoveAsync(
        SqlDatabase read, SqlDatabase write, DatabaseLocation successor, IReadOnlyList<Table> tables, CancellationToken cancellationToken)
    {
        var retirement = await DatabaseRetirement.RetireAsync(read, successor, cancellationToken);
        var mayBeCommitted = false;
        try
        {
            var rows = await read.SnapshotAsync(
                reader => write.Unlimited.TransactionAsync(writer => FillAsync(reader, writer), cancellationToken), cancellationToken);
            return new CopyResult(rows, retirement);
        }
        catch (Exception) when (!mayBeCommitted && retirement is { Failure: null })
        {
            await read.Unlimited.TransactionAsync(
                session => RetirementMark.RemoveAsync(session, CancellationToken.None), CancellationToken.None);
            throw;
        }

        async Task<IReadOnlyDictionary<string, long>> FillAsync(DbConnection reader, DbConnection writer)
        {
            var copied = await CopyAsync(reader, writer, write.Dialect, tables, cancellationToken);
            // What a node decided meanwhile would be missing in the copy.
            await (read.Dialect == SqlDialect.Postgres ? read : write).ClaimAsync(cancellationToken);
            mayBeCommitted = true;
            return copied;
        }
    }

    private static async Task<IReadOnlyDictionary<string, long>> CopyAsync(
        DbConnection reader, DbConnection writer, SqlDialect dialect, IReadOnlyList<Table> tables, CancellationToken cancellationToken)
    {
        var rows = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var table in tables)
        {
            // A trigger has marked each copied request that this version has never written. The source knows which are outdated.
            if (table.Name == "outdated_requests")
                await writer.ExecuteAsync("DELETE FROM outdated_requests", null, cancellationToken);
            var source = reader.StreamAsync(
                $"SELECT {table.ColumnList} FROM {table.Name}",
                null, row => Enumerable.Range(0, row.FieldCount).Select(row.GetValue).ToArray(), cancellationToken);
            rows[table.Name] = writer is NpgsqlConnection postgres
                ? await ImportAsync(postgres, table, source, cancellationToken)
                : await InsertAsync((SqliteConnection)writer, table, source, cancellationToken);
        }

        await writer.ExecuteAsync(
            dialect.Either(
                """
                SELECT setval(pg_get_serial_sequence('approval_audit_log', 'position'), greatest(max(position), 1),
                  max(position) IS NOT NULL)
                FROM approval_audit_log
                """,
                """
                INSERT INTO approval_tags (name, value, approval_id)
                SELECT tag.key, tag.value, r.id FROM approval_requests r, json_each(r.tags) tag
                """),
            null, cancellationToken);
        // The search index is rebuilt for all approvals that are not erased. PostgreSQL analyzes the tables first, because its planner
        // would otherwise read whole tables, both here and for the server's first lists.
        await writer.ExecuteAsync(
            $"""
            INSERT INTO approval_search (approval_id, {dialect.Either("words", "word")}) SELECT r.id, '' FROM approval_requests r
            WHERE NOT EXISTS (SELECT 1 FROM approval_audit_log l WHERE l.approval_id = r.id AND l.type = 'erased');
            {dialect.Either("ANALYZE approval_requests, approval_audit_log, approval_assignees, approval_votes, approval_search;", "")}
            """,
            null, cancellationToken);
        await SearchBatch.WriteAllAsync(writer, dialect, cancellationToken);
        await SearchIndexState.MarkCompleteAsync(writer, cancellationToken);
        return rows;
    }

    private static async Task<long> ImportAsync(
        NpgsqlConnection connection, Table table, IAsyncEnumerable<object[]> rows, CancellationToken cancellationToken)
    {
        await using var import = await connection.BeginBinaryImportAsync(
            $"COPY {table.Name} ({table.ColumnList}) FROM STDIN (FORMAT BINARY)", cancellationToken);
        await foreach (var values in rows)
        {
            await import.StartRowAsync(cancellationToken);
            foreach (var (value, column) in values.Zip(table.Columns))
                await import.WriteAsync(ForPostgres(value, column.Type), column.Type, cancellationToken);
        }

        return (long)await import.CompleteAsync(cancellationToken);
    }

    private static async Task<long> InsertAsync(
        SqliteConnection connection, Table table, IAsyncEnumerable<object[]> rows, CancellationToken cancellationToken)
    {
        await using var insert = connection.CreateCommand();
#pragma warning disable CA2100 // The names are those of our own tables.
        var parameters = string.Join(", ", table.Columns.Select((_, i) => $"${i}"));
        insert.CommandText = $"INSERT INTO {table.Name} ({table.ColumnList}) VALUES ({parameters})";
#pragma warning restore CA2100
        for (var i = 0; i < table.Columns.Count; i++)
            insert.Parameters.Add(new SqliteParameter { ParameterName = $"${i}" });
        var count = 0L;
        await foreach (var values in rows)
        {
            for (var i = 0; i < values.Length; i++)
                insert.Parameters[i].Value = SqlDialect.ForSqlite(values[i]);
            count += await insert.ExecuteNonQueryAsync(cancellationToken);
        }

        return count;
    }

    private static object ForPostgres(object value, string type) => type switch
    {
        _ when value is DBNull => value,
        "uuid" => Guid.Parse((string)value),
        "timestamptz" => DateTimeOffset.FromUnixTimeMilliseconds((long)value).UtcDateTime,
        "bool" => (long)value != 0,
        "int2" => (short)(long)value,
        "int4" => (int)(long)value,
        "_text" => JsonSerializer.Deserialize<string[]>((string)value)!,
        _ => value,
    };

    /// <summary>The tables and columns that both databases have. Only PostgreSQL knows the types.</summary>
    private static async Task<IReadOnlyList<Table>> TablesAsync(SqlDatabase one, SqlDatabase other, CancellationToken cancellationToken)
    {
        var (postgres, sqlite) = one.Dialect == SqlDialect.Postgres ? (one, other) : (other, one);
        var known = (await sqlite.Unlimited.QueryAsync(
            "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'", null,
            row => (row.GetString(0), row.GetString(1)), cancellationToken)).ToHashSet();
        var columns = await postgres.Unlimited.QueryAsync(
            """
            SELECT c.table_name::text, c.column_name::text, c.udt_name::text
            FROM information_schema.columns c JOIN information_schema.tables t USING (table_schema, table_name)
            WHERE c.table_schema = current_schema() AND t.table_type = 'BASE TABLE' ORDER BY c.table_name, c.ordinal_position
            """,
            null, row => (Table: row.GetString(0), Column: new Column(row.GetString(1), row.GetString(2))), cancellationToken);
        return [.. columns.Where(column => known.Contains((column.Table, column.Column.Name)) && !Derived.Contains(column.Table))
            .GroupBy(column => column.Table, column => column.Column, (name, found) => new Table(name, [.. found]))];
    }

    /// <param name="Type">As PostgreSQL names it, such as <c>int4</c>.</param>
    private sealed record Column(string Name, string Type);

    private sealed record Table(string Name, IReadOnlyList<Column> Columns)
    {
        public string ColumnList { get; } = string.Join(", ", Columns.Select(column => column.Name));
    }
}
