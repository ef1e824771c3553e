using System.Data.Common;
using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Search;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// The search words of consecutive approvals. They are computed before the transaction that writes them, so that other writes wait only
/// briefly. An erased approval has no words and gets none, even if it was erased after the batch was read.
/// </summary>
internal sealed class SearchBatch(SqlDialect dialect)
{
    internal const int MaxApprovals = 200;
    private const int MaxWords = 20_000;

    private readonly List<ApprovalWords> written = [];
    private readonly List<ApprovalWords> removed = [];

    /// <summary>The number of approvals. Zero after the last approval.</summary>
    public int Count { get; private set; }

    public Guid LastId { get; private set; }

    /// <summary>Rewrites all words in the caller's transaction.</summary>
    public static async Task WriteAllAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
    {
        var batch = await ReadAsync(connection, dialect, Guid.Empty, cancellationToken);
        while (batch.Count > 0)
        {
            await batch.WriteAsync(connection, cancellationToken);
            batch = await ReadAsync(connection, dialect, batch.LastId, cancellationToken);
        }
    }

    public static async Task<SearchBatch> ReadAsync(
        DbConnection connection, SqlDialect dialect, Guid after, CancellationToken cancellationToken)
    {
        var batch = new SearchBatch(dialect);
        var wordCount = 0;
        var rows = connection.StreamAsync(
            $"SELECT id, request FROM approval_requests WHERE id > @after ORDER BY id LIMIT {MaxApprovals}",
            new { after }, row => (Id: row.GetGuid(0), Words: WordsOf(row.GetString(1))), cancellationToken);
        await foreach (var (id, words) in rows)
        {
            batch.Count++;
            batch.LastId = id;
            if (words is null)
                continue;
            batch.written.Add(new ApprovalWords(id, [.. words]));
            wordCount += words.Count;
            if (wordCount >= MaxWords)
                break;
        }

        if (dialect == SqlDialect.Sqlite)
            await batch.KeepDifferencesAsync(connection, cancellationToken);
        return batch;
    }

    public Task WriteAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var made = dialect.Rows("@made", "made", "id uuid, words text[]");
        return connection.ExecuteAsync(
            dialect.Either(
                postgres: $"""
                UPDATE approval_search s SET words = array_to_tsvector(made.words) FROM {made}
                WHERE s.approval_id = made.id AND s.words <> array_to_tsvector(made.words)
                """,
                sqlite: $"""
                INSERT OR IGNORE INTO approval_search (word, approval_id) SELECT item.value, made.id FROM {made}, json_each(made.words) item
                WHERE EXISTS (SELECT 1 FROM approval_search s WHERE s.approval_id = made.id);
                DELETE FROM approval_search WHERE (word, approval_id) IN (
                  SELECT item.value, gone.id FROM {dialect.Rows("@gone", "gone", "id uuid, words text[]")}, json_each(gone.words) item)
                """),
            new { made = RowsParameter.Of(written), gone = RowsParameter.Of(removed) }, cancellationToken);
    }

    /// <summary>Null for a request that this version cannot read. That request keeps its words, and must not stop the rebuild.</summary>
    private static IReadOnlyList<string>? WordsOf(string request)
    {
        try
        {
            return JsonSerializer.Deserialize(request, DomainJson.Compact.ApprovalRequest) is { } read ? SearchWords.Of(read) : null;
        }
        catch (Exception unreadable) when (unreadable is JsonException or FormatException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>SQLite has a row for each word, and most of them stay the same.</summary>
    private async Task KeepDifferencesAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        for (var i = 0; i < written.Count; i++)
        {
            var (id, words) = written[i];
            var stored = await connection.QueryAsync(
                "SELECT word FROM approval_search WHERE approval_id = @id", new { id }, row => row.GetString(0), cancellationToken);
            written[i] = new ApprovalWords(id, [.. words.Except(stored, StringComparer.Ordinal)]);
            removed.Add(new ApprovalWords(id, [.. stored.Except(words, StringComparer.Ordinal)]));
        }
    }

    private sealed record ApprovalWords(Guid Id, IReadOnlyList<string> Words);
}
