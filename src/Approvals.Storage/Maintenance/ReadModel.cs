using System.Data.Common;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Approvals.Application.Audit;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Storage.Audit;
using Approvals.Storage.Journal;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Computes the tables that follow from the journal (state, inbox, votes, timers, allowances, holds, words and tags), and compares or replaces their rows. Approvals that
/// were erased stay as they are, because the journal does not know their content any more.
/// </summary>
public static class ReadModel
{
    private const int PageSize = 1_000;

    private delegate Task<IReadOnlyList<StoredChain>> ChainLoader(IReadOnlyList<ChainOutline> outlines, CancellationToken cancellationToken);

    /// <param name="services">The storage services of the database, and an <see cref="IJournalRowReader"/>.</param>
    /// <param name="isCheck">True: only compares; the service may run. False: also replaces what is different, in one transaction.</param>
    /// <param name="report">Called for each approval with a difference.</param>
    /// <param name="progress">Called often, with a number and what it counts.</param>
    /// <exception cref="SchemaException">The service runs, and this is not a check.</exception>
    public static async Task<ReadModelResult> RunAsync(
        IServiceProvider services, bool isCheck, Action<ReadModelDifference> report, Action<long, string> progress, CancellationToken cancellationToken)
    {
        var schema = await services.GetRequiredService<ISchema>().CompareAsync(cancellationToken);
        if (!isCheck && schema.Retirement is { } retirement)
            throw new SchemaException(retirement.Refusal);
        if (schema.IsDatabaseNew)
            throw new SchemaException(SchemaDifference.NotFound);
        if (!schema.IsNone)
            throw new SchemaException("The database schema does not match this server version. Run 'db migrate' first, or use the newer server version if the schema is newer.");
        var database = services.GetRequiredService<SqlDatabase>();
        var chains = new ChainReader(database, services.GetRequiredService<IJournalRowReader>());
        Task<Batch> ReadPageAsync(DbConnection connection, Guid after) => ReadAsync(connection, database.Dialect, chains.LoadAsync, after, isCheck, cancellationToken);
        if (isCheck)
        {
            // A snapshot for each batch, because PostgreSQL keeps every row that was deleted since the oldest one was taken.
            return await EachAsync(after => database.SnapshotAsync(connection => ReadPageAsync(connection, after), cancellationToken), report, progress);
        }

        await database.ClaimAsync(cancellationToken);
        return await database.Unlimited.TransactionAsync(
            async connection =>
            {
                // A node that starts meanwhile must neither write nor be overwritten.
                await connection.ExecuteAsync(database.Dialect.Either("LOCK TABLE approval_requests, approval_audit_log IN EXCLUSIVE MODE", "SELECT 1"), null, cancellationToken);
                var result = await EachAsync(after => ReadPageAsync(connection, after), report, progress);
                await SearchIndexState.MarkCompleteAsync(connection, cancellationToken);
                return result;
            },
            cancellationToken);
    }

    /// <summary>
    /// Replaces the rows that differ, in the transaction of a migration. It reads the journal table directly, because other connections cannot see the
    /// uncommitted rows.
    /// </summary>
    internal static Task<ReadModelResult> ReplaceDuringMigrationAsync(
        DbConnection connection, SqlDialect dialect, Action<long, string> progress, CancellationToken cancellationToken)
    {
        return EachAsync(after => ReadAsync(connection, dialect, LoadAsync, after, isCheck: false, cancellationToken), _ => { }, progress);

        async Task<IReadOnlyList<StoredChain>> LoadAsync(IReadOnlyList<ChainOutline> outlines, CancellationToken token)
        {
            var written = await connection.QueryAsync(
                $"SELECT approval_id, {JournalRows.Columns} FROM approval_audit_log WHERE approval_id {dialect.In("@ids")} ORDER BY approval_id, version",
                new { ids = outlines.Select(outline => outline.Chain.ApprovalId).ToArray() }, row => (Id: row.GetGuid(0), Row: JournalRows.Read(row)), token);
            var rows = written.ToLookup(row => row.Id, row => row.Row);
            return [.. outlines.Select(outline => outline.Chain with { Rows = [.. rows[outline.Chain.ApprovalId]] })];
        }
    }

    private static async Task<ReadModelResult> EachAsync(Func<Guid, Task<Batch>> read, Action<ReadModelDifference> report, Action<long, string> progress)
    {
        var (approvals, different, erased) = (0, 0, 0);
        for (Guid? after = Guid.Empty; after is { } start;)
        {
            var batch = await read(start);
            foreach (var difference in batch.Differences)
                report(difference);
            (approvals, different, erased, after) = (approvals + batch.Approvals, different + batch.Differences.Count, erased + batch.Erased, batch.Last);
            progress(approvals, "approvals compared");
        }

        return new ReadModelResult(approvals, different, erased);
    }

    /// <summary>Compares the next approvals, and replaces their rows unless it is only a check.</summary>
    private static async Task<Batch> ReadAsync(
        DbConnection connection, SqlDialect dialect, ChainLoader load, Guid after, bool isCheck, CancellationToken cancellationToken)
    {
        var tables = new ReadModelTables(dialect);
        var (outlines, last) = await new ChainIndex(connection, dialect).PageAsync(after, PageSize, cancellationToken);
        var chains = await load(outlines, cancellationToken);
        var known = chains.Where(chain => chain.Head is null || chain.Rows.All(row => row.Payload is not null)).ToList();
        var (entries, differences) = (new List<PendingEntry>(), new List<ReadModelDifference>());
        foreach (var chain in known)
        {
            try
            {
                if (chain.UnreadableVersion is { } version)
                    throw new FormatException($"version {version} cannot be read through the akka_journal view");
                if (chain.Rows.Count == 0 || chain.Rows.Any(row => row.Payload is null))
                    throw new FormatException("its audit log entries or their payloads are missing");
                entries.Add(new PendingEntry(JournalReplay.Run(chain.ApprovalId, chain.Rows), CancellationToken.None));
            }
            catch (Exception unreadable) when (unreadable is FormatException or JsonException or InvalidOperationException)
            {
                differences.Add(new ReadModelDifference(chain.ApprovalId, [$"journal ({unreadable.Message})"]));
            }
        }

        var found = await tables.CompareAsync(connection, entries, isCheck, cancellationToken);
        differences.AddRange(found.Select(different => new ReadModelDifference(different.Key.Entry.Id, [.. different])));
        // In parts, because the texts of many large requests together are more than one parameter can hold.
        foreach (var part in isCheck ? [] : found.Select(different => different.Key).Chunk(100))
            await tables.WriteAsync(connection, part, cancellationToken);

        return new Batch(chains.Count, differences, chains.Count - known.Count, last);
    }

    /// <param name="Last">After which the next batch begins; null for the last batch.</param>
    private sealed record Batch(int Approvals, IReadOnlyList<ReadModelDifference> Differences, int Erased, Guid? Last);
}

/// <summary>Reads, computes and writes the rows of each approval. To be compared, the rows of a table are one text.</summary>
internal sealed class ReadModelTables(SqlDialect dialect)
{
    /// <summary>The state, with all columns that follow from the journal.</summary>
    private static readonly EntryTable Requests = EntryTable.Of<PendingEntry>(
        "approval_requests", pending => [pending], entries => entries.Request().State().Remarks());

    private static readonly EntryTable[] All =
    [
        Requests, EntryTable.Inbox, EntryTable.Votes, EntryTable.Timers, EntryTable.Allowances, EntryTable.Ready, EntryTable.Words,
        EntryTable.Tags,
    ];

    private static readonly DomainJson Json = DomainJson.Compact;

    /// <returns>The names of the tables whose rows are not those of the entry, for each entry that has any.</returns>
    public async Task<ILookup<PendingEntry, string>> CompareAsync(
        DbConnection connection, IReadOnlyList<PendingEntry> entries, bool isCheck, CancellationToken cancellationToken)
    {
        var (ids, found) = (entries.Select(pending => pending.Entry.Id).ToArray(), new List<(PendingEntry Entry, string Table)>());
        foreach (var table in isCheck ? await CheckedTablesAsync(connection, cancellationToken) : All)
        {
            var rows = await connection.QueryAsync(
                $"{QueryOf(table)} {dialect.In("@ids")}", new { ids },
                row => (Id: row.GetGuid(0), Values: Enumerable.Range(0, row.FieldCount).Select(i => row.IsDBNull(i) ? null : row.GetValue(i)).ToArray()), cancellationToken);
            var stored = rows.ToLookup(row => row.Id, row => row.Values);
            found.AddRange(
                from pending in entries
                where TextOf(table, stored[pending.Entry.Id], isCheck) != TextOf(table, table.RowsOf(pending), isCheck)
                select (pending, table.Name));
        }

        return found.ToLookup(different => different.Entry, different => different.Table);
    }

    public async Task WriteAsync(DbConnection connection, IReadOnlyList<PendingEntry> entries, CancellationToken cancellationToken)
    {
        var ids = entries.Select(pending => pending.Entry.Id).ToArray();
        foreach (var table in All.Where(HasRows))
        {
            // The idempotency key of the create is not in the journal as it was sent, so that of the row stays.
            var update = table != Requests ? ""
                : $"ON CONFLICT (id) DO UPDATE SET {string.Join(", ", table.Columns.Skip(1).Select(column => $"{column} = excluded.{column}"))}";
            if (table != Requests)
                await connection.ExecuteAsync($"DELETE FROM {table.Name} WHERE approval_id {dialect.In("@ids")}", new { ids }, cancellationToken);
            // All rows in one statement, because PostgreSQL is asked over a network.
            var rows = entries.SelectMany(table.RowsOf).Select(row => table.Columns.Zip(row.Select(ForJson), KeyValuePair.Create).ToDictionary());
            await connection.ExecuteAsync(
                dialect.Either(
                    $"""
                    INSERT INTO {table.Name} ({string.Join(", ", table.Columns)})
                    SELECT {string.Join(", ", table.Columns.Select(column => column == "tags" ? "CAST(tags #>> '{}' AS jsonb)" : column))}
                    FROM jsonb_populate_recordset(CAST(NULL AS {table.Name}), CAST(@rows AS jsonb)) {update}
                    """,
                    $"""
                    INSERT INTO {table.Name} ({string.Join(", ", table.Columns)})
                    SELECT {string.Join(", ", table.Columns.Select(column => $"value ->> '{column}'"))} FROM json_each(@rows) WHERE true {update}
                    """),
                new { rows = dialect.Json(rows) }, cancellationToken);
        }

        if (!HasRows(EntryTable.Words))
        {
            await connection.ExecuteAsync(
                $"""
                DELETE FROM approval_search WHERE approval_id = ANY (@ids);
                INSERT INTO approval_search (approval_id, words)
                SELECT made.id, array_to_tsvector(made.words) FROM {dialect.Rows("@made", "made", "id uuid, words text[]")}
                """,
                new { ids, made = RowsParameter.Of(entries.Select(pending => new { pending.Entry.Id, pending.State!.Words })) }, cancellationToken);
        }
    }

    /// <summary>A check leaves out what a background rebuild has yet to write, because that is no fault.</summary>
    private static async Task<IReadOnlyList<EntryTable>> CheckedTablesAsync(DbConnection connection, CancellationToken token)
    {
        List<EntryTable> tables = [.. All];
        if (await SearchIndexState.IsIncompleteAsync(connection, token))
            tables.Remove(EntryTable.Words);
        return tables;
    }

    /// <summary>A <see cref="DateTime"/> has no form in the JSON for SQLite.</summary>
    private static object? ForJson(object? value) => value is DateTime time ? new DateTimeOffset(time, TimeSpan.Zero) : value;

    /// <summary>On PostgreSQL the words and tags of an approval are one value each.</summary>
    private bool HasRows(EntryTable table) => dialect.Either(table != EntryTable.Words && table != EntryTable.Tags, true);

    private string QueryOf(EntryTable table) => HasRows(table) ? $"SELECT {string.Join(", ", table.Columns)} FROM {table.Name} WHERE {table.Columns[0]}"
        : table == EntryTable.Words ? "SELECT approval_id, unnest(tsvector_to_array(words)) FROM approval_search WHERE approval_id"
        : "SELECT id, key, value FROM approval_requests, jsonb_each_text(tags) WHERE id";

    private static string TextOf(EntryTable table, IEnumerable<object?[]> rows, bool isCheck) => string.Join('\n', rows
        .Select(values => values.Select((value, i) => value is string text ? Normal(table.Columns[i], text, isCheck) : TextOf(value)))
        .Select(values => string.Join('|', values))
        .Order(StringComparer.Ordinal));

    private static string TextOf(object? value) => value switch
    {
        null => "",
        bool flag => flag ? "1" : "0",
        DateTime time => TextOf(new DateTimeOffset(time, TimeSpan.Zero)),
        DateTimeOffset time => time.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };

    /// <summary>Writes JSON as this version does, because an earlier one may have written it, and without the ids of recent commands, which the journal lacks.</summary>
    private static string Normal(string column, string text, bool isCheck) => column switch
    {
        "tags" => string.Join(',', JsonSerializer.Deserialize<SortedDictionary<string, string>>(text)!),
        "request" => Again(text, Json.ApprovalRequest),
        "comments" => Again(text, Json.IReadOnlyListComment),
        "state" => NormalState(text, isCheck),
        "remarks" => Again(text, Json.Remarks),
        _ => text,
    };

    /// <summary>Version 0.6.0 stores no attempts or replacement authors. A check ignores them, but a rebuild adds them.</summary>
    private static string NormalState(string text, bool isCheck)
    {
        var state = JsonSerializer.Deserialize(text, Json.ApprovalSnapshot)!;
        state = state with { RecentCommands = null, LatestAttempt = isCheck ? null : state.LatestAttempt };
        if (isCheck)
            state = state with { Delegations = [.. state.Delegations.Select(delegation => delegation with { ReplacedBy = null })] };
        return JsonSerializer.Serialize(state, Json.ApprovalSnapshot);
    }

    private static string Again<T>(string text, JsonTypeInfo<T> type) => JsonSerializer.Serialize(JsonSerializer.Deserialize(text, type)!, type);
}
