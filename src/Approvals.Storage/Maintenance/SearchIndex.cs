using System.Data.Common;
using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Search;

namespace Approvals.Storage.Maintenance;

/// <summary>Makes the words of a search anew when they were made by older rules (<see cref="SearchWords.Version"/>), under the lock of the migrations.</summary>
internal static class SearchIndex
{
    private const int BatchSize = 1000;

    public static async Task RenewAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
    {
        var versions = await connection.QueryAsync("SELECT version FROM approval_search_version", null, row => row.GetInt32(0), cancellationToken);
        // Greater when a newer program has made them: its nodes search by them while this one restarts during an upgrade.
        if (versions[0] >= SearchWords.Version)
            return;
        for (Guid? after = Guid.Empty; after is not null;)
        {
            // Only those that have words: what was erased has none, and gets none.
            var batch = await connection.QueryAsync(
                $"""
                SELECT r.id, r.request FROM approval_requests r
                WHERE r.id > @after AND EXISTS (SELECT 1 FROM approval_search s WHERE s.approval_id = r.id) ORDER BY r.id LIMIT {BatchSize}
                """,
                new { after }, row => new { Id = row.GetGuid(0), Words = WordsOf(row.GetString(1)) }, cancellationToken);
            var made = dialect.Rows("@made", "made", "id uuid, words text[]");
            await connection.ExecuteAsync(
                dialect.Either(
                    // Words that are right already are not written, so that a start which was interrupted goes on quickly.
                    postgres: $"""
                    UPDATE approval_search s SET words = array_to_tsvector(made.words) FROM {made}
                    WHERE s.approval_id = made.id AND s.words <> array_to_tsvector(made.words)
                    """,
                    sqlite: $"""
                    DELETE FROM approval_search WHERE approval_id IN (SELECT id FROM {made});
                    INSERT INTO approval_search (word, approval_id) SELECT item.value, made.id FROM {made}, {dialect.Items("made.words")}
                    """),
                new { made = RowsParameter.Of(batch) }, cancellationToken);
            after = batch.Count < BatchSize ? null : batch[^1].Id;
        }

        await MarkRenewedAsync(connection, cancellationToken);
    }

    /// <summary>Says that all words were made by the rules of this program.</summary>
    public static Task MarkRenewedAsync(DbConnection connection, CancellationToken cancellationToken) =>
        connection.ExecuteAsync("UPDATE approval_search_version SET version = @Version", new { SearchWords.Version }, cancellationToken);

    private static IReadOnlyList<string> WordsOf(string text) => SearchWords.Of(JsonSerializer.Deserialize(text, DomainJson.Compact.ApprovalRequest)!);
}
