using System.Data.Common;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Approvals.Domain;
using Approvals.Storage.Journal;

namespace Approvals.Storage.Maintenance;

/// <summary>Compares and writes the rows that follow from the journal. To be compared, a request's rows in a table are one text.</summary>
internal sealed class ReadModelTables
{
    /// <summary>The texts of many large requests together are more than one parameter can hold.</summary>
    private const int RequestsPerStatement = 100;

    /// <summary>The state, with all columns that follow from the journal.</summary>
    private static readonly EntryTable Requests = EntryTable.Of<PendingEntry>(
        "approval_requests", pending => [pending], entries => entries.Request().State().Remarks());

    private static readonly EntryTable WrittenRequests = EntryTable.Of<PendingEntry>(
        "approval_requests", pending => [pending], entries => entries.Request().State().Remarks().DerivedVersion());

    private static readonly EntryTable[] AllTables =
    [
        Requests, EntryTable.Inbox, EntryTable.Votes, EntryTable.Timers, EntryTable.Allowances, EntryTable.Ready, EntryTable.Words,
        EntryTable.Tags,
    ];

    private static readonly DomainJson Json = DomainJson.Compact;

    private readonly SqlDialect dialect;
    private readonly EntryTable[] tables;

    private ReadModelTables(SqlDialect dialect, EntryTable[] tables)
    {
        this.dialect = dialect;
        this.tables = tables;
    }

    public static ReadModelTables All(SqlDialect dialect) => new(dialect, AllTables);

    /// <summary>Leaves the search index to <see cref="SearchRebuild"/>.</summary>
    public static ReadModelTables WithoutWords(SqlDialect dialect) =>
        new(dialect, [.. AllTables.Where(table => table != EntryTable.Words)]);

    /// <returns>The tables whose rows are not those of the entry, for each entry that has any.</returns>
    public async Task<ILookup<PendingEntry, EntryTable>> CompareAsync(
        DbConnection connection, IReadOnlyList<PendingEntry> entries, CancellationToken cancellationToken)
    {
        var ids = entries.Select(pending => pending.Entry.Id).ToArray();
        var found = new List<(PendingEntry Entry, EntryTable Table)>();
        foreach (var table in tables)
        {
            var rows = await connection.QueryAsync(
                $"{QueryOf(table)} {dialect.In("@ids")}", new { ids }, row => (Id: row.GetGuid(0), Values: ValuesOf(row)),
                cancellationToken);
            var stored = rows.ToLookup(row => row.Id, row => row.Values);
            found.AddRange(
                from pending in entries
                where !AreEqual(table, [.. stored[pending.Entry.Id]], [.. table.RowsOf(pending)])
                select (pending, table));
        }

        return found.ToLookup(different => different.Entry, different => different.Table);
    }

    /// <summary>Replaces the rows that <see cref="CompareAsync"/> has found.</summary>
    public async Task WriteAsync(DbConnection connection, ILookup<PendingEntry, EntryTable> different, CancellationToken cancellationToken)
    {
        foreach (var table in tables)
        {
            var entries = different.Where(found => found.Contains(table)).Select(found => found.Key);
            foreach (var part in entries.Chunk(RequestsPerStatement))
                await WriteAsync(connection, table, part, cancellationToken);
        }
    }

    private async Task WriteAsync(DbConnection connection, EntryTable table, PendingEntry[] entries, CancellationToken cancellationToken)
    {
        var ids = entries.Select(pending => pending.Entry.Id).ToArray();
        if (table == Requests)
        {
            // The idempotency key of the create is not in the journal as it was sent, so the row is updated, and keeps its key.
            var changes = string.Join(", ", WrittenRequests.Columns.Skip(1).Select(column => $"{column} = excluded.{column}"));
            await InsertAsync(connection, WrittenRequests, entries, $"ON CONFLICT (id) DO UPDATE SET {changes}", cancellationToken);
        }
        else if (HasRows(table))
        {
            await connection.ExecuteAsync(
                $"DELETE FROM {table.Name} WHERE approval_id {dialect.In("@ids")}", new { ids }, cancellationToken);
            await InsertAsync(connection, table, entries, "", cancellationToken);
        }
        else if (table == EntryTable.Words)
        {
            await connection.ExecuteAsync(
                $"""
                DELETE FROM approval_search WHERE approval_id = ANY (@ids);
                INSERT INTO approval_search (approval_id, words)
                SELECT made.id, array_to_tsvector(made.words) FROM {dialect.Rows("@made", "made", "id uuid, words text[]")}
                """,
                new { ids, made = RowsParameter.Of(entries.Select(pending => new { pending.Entry.Id, pending.State!.Words })) },
                cancellationToken);
        }
    }

    /// <summary>Sends all rows in one statement, because PostgreSQL is reached over a network.</summary>
    private Task<int> InsertAsync(
        DbConnection connection, EntryTable table, PendingEntry[] entries, string onConflict, CancellationToken token)
    {
        var rows = entries.SelectMany(table.RowsOf)
            .Select(row => table.Columns.Zip(row.Select(ForJson), KeyValuePair.Create).ToDictionary());
        var source = dialect.Either(
            $"""
            SELECT {string.Join(", ", table.Columns.Select(column => column == "tags" ? "CAST(tags #>> '{}' AS jsonb)" : column))}
            FROM jsonb_populate_recordset(CAST(NULL AS {table.Name}), CAST(@rows AS jsonb))
            """,
            $"SELECT {string.Join(", ", table.Columns.Select(column => $"value ->> '{column}'"))} FROM json_each(@rows) WHERE true");
        return connection.ExecuteAsync(
            $"INSERT INTO {table.Name} ({string.Join(", ", table.Columns)}) {source} {onConflict}",
            new { rows = dialect.Json(rows) }, token);
    }

    private static object?[] ValuesOf(DbDataReader row) =>
        [.. Enumerable.Range(0, row.FieldCount).Select(i => row.IsDBNull(i) ? null : row.GetValue(i))];

    /// <summary>A <see cref="DateTime"/> has no form in the JSON for SQLite.</summary>
    private static object? ForJson(object? value) => value is DateTime time ? new DateTimeOffset(time, TimeSpan.Zero) : value;

    /// <summary>On PostgreSQL, the words and tags of an approval are one value each. The tags are written with the request.</summary>
    private bool HasRows(EntryTable table) => dialect.Either(table != EntryTable.Words && table != EntryTable.Tags, true);

    private string QueryOf(EntryTable table)
    {
        if (HasRows(table))
            return $"SELECT {string.Join(", ", table.Columns)} FROM {table.Name} WHERE {table.Columns[0]}";
        return table == EntryTable.Words
            ? "SELECT approval_id, unnest(tsvector_to_array(words)) FROM approval_search WHERE approval_id"
            : "SELECT id, key, value FROM approval_requests, jsonb_each_text(tags) WHERE id";
    }

    private static bool AreEqual(EntryTable table, List<object?[]> stored, List<object?[]> derived)
    {
        if (table != Requests)
            return stored.Select(TextOf).Order(StringComparer.Ordinal).SequenceEqual(derived.Select(TextOf).Order(StringComparer.Ordinal));
        return stored is [var row] && Enumerable.Range(0, row.Length).All(i => AreEqual(table.Columns[i], row[i], derived[0][i]));
    }

    private static bool AreEqual(string column, object? stored, object? derived)
    {
        if (TextOf(stored) == TextOf(derived))
            return true;
        if (stored is not string storedJson || derived is not string derivedJson)
            return false;
        try
        {
            return Normal(column, storedJson) == Normal(column, derivedJson);
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static string TextOf(object?[] row) => string.Join('|', row.Select(TextOf));

    private static string TextOf(object? value) => value switch
    {
        null => "",
        bool flag => flag ? "1" : "0",
        DateTime time => TextOf(new DateTimeOffset(time, TimeSpan.Zero)),
        DateTimeOffset time => time.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };

    /// <summary>Writes JSON as this version does, because an earlier one may have formatted it differently.</summary>
    private static string Normal(string column, string text) => column switch
    {
        "tags" => string.Join(',', JsonSerializer.Deserialize<SortedDictionary<string, string>>(text) ?? []),
        "request" => Again(text, Json.ApprovalRequest),
        "comments" => Again(text, Json.IReadOnlyListComment),
        "state" => WithoutRecentCommands(text),
        "remarks" => Again(text, Json.Remarks),
        _ => text,
    };

    /// <summary>The IDs of recent commands only detect retries. They are not in the journal.</summary>
    private static string WithoutRecentCommands(string text) => JsonSerializer.Deserialize(text, Json.ApprovalSnapshot) is { } state
        ? JsonSerializer.Serialize(state with { RecentCommands = null }, Json.ApprovalSnapshot)
        : text;

    private static string Again<T>(string text, JsonTypeInfo<T> type) =>
        JsonSerializer.Serialize(JsonSerializer.Deserialize(text, type)!, type);
}
