using System.Globalization;
using System.Text.Json;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;

namespace Approvals.Storage.Audit;

/// <remarks>
/// Reads the journal in pages, because PostgreSQL keeps every row that was deleted since the oldest running statement began, and reads of the queues would
/// pass over more and more of them. Up to a settled position no row appears and no hash changes, so the pages fit together.
/// </remarks>
internal sealed class AuditFrontierStore(SqlDatabase database) : IAuditFrontierStore
{
    /// <summary>The sum keeps the index of positions out: with old statistics it looks short, and would be read from its start for each approval.</summary>
    private const string RowsSql = "FROM approval_audit_log l WHERE l.approval_id = first.approval_id AND l.position + 0 <= @last";

    private const string ChangedSql = """
        SELECT l.position, (SELECT first.position FROM approval_audit_log first WHERE first.approval_id = l.approval_id AND first.version = 1)
        FROM approval_audit_log l
        WHERE l.version > 1 AND l.position > @after AND l.position <= @upTo
        ORDER BY l.position LIMIT @PageSize
        """;

    /// <summary>The positions and hashes of the rows of each approval, in a subquery, because with old statistics PostgreSQL would join the whole journal.</summary>
    private readonly string leavesSql = $"""
        SELECT first.position, {database.Dialect.Either(
            postgres: $"ARRAY(SELECT l.position || ' ' || l.hash {RowsSql} ORDER BY l.position)",
            sqlite: $"(SELECT json_group_array(l.position || ' ' || l.hash ORDER BY l.position) {RowsSql})")}
        FROM approval_audit_log first
        WHERE first.version = 1 AND first.position > @after AND first.position <= @upTo
        ORDER BY first.position LIMIT @PageSize
        """;

    public int PageSize { get; init; } = 10_000;

    public async Task<MerkleFrontier?> FindAsync(SignedRoot root, CancellationToken cancellationToken)
    {
        var json = await database.Unlimited.QuerySingleOrDefaultAsync(
            "SELECT frontier FROM audit_roots WHERE number = @Number", new { root.Number }, row => row.TextOrNull(0), cancellationToken);
        try
        {
            return json is not null && JsonSerializer.Deserialize<MerkleBlock[]>(json, JsonSerializerOptions.Web) is { } blocks && Array.TrueForAll(blocks, IsValid) ? new(blocks) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public Task SaveAsync(SignedRoot root, MerkleFrontier frontier, CancellationToken cancellationToken) => database.Unlimited.ExecuteAsync(
        """
        UPDATE audit_roots SET frontier = CASE WHEN number = @Number THEN @json END
        WHERE (number = @Number AND signed = @Text) OR (number < @Number AND frontier IS NOT NULL)
        """,
        new { root.Number, root.Text, json = JsonSerializer.Serialize(frontier.Blocks, JsonSerializerOptions.Web) }, cancellationToken);

    public async Task ReadChangedAsync(long after, long upTo, Action<long> take, CancellationToken cancellationToken)
    {
        while (true)
        {
            var rows = await database.Unlimited.QueryAsync(
                ChangedSql, new { after, upTo, PageSize }, row => (Position: row.GetInt64(0), First: row.IsDBNull(1) ? (long?)null : row.GetInt64(1)), cancellationToken);
            foreach (var first in rows.Select(row => row.First).OfType<long>())
                take(first);
            if (rows.Count < PageSize)
                return;
            after = rows[^1].Position;
        }
    }

    public async Task ReadLeavesAsync(long after, long upTo, long last, Action<IReadOnlyList<(long Position, string Text)>> take, CancellationToken cancellationToken)
    {
        while (true)
        {
            var approvals = await database.Unlimited.QueryAsync(
                leavesSql, new { after, upTo, last, PageSize }, row => (First: row.GetInt64(0), Rows: row.Texts(1)), cancellationToken);
            foreach (var approval in approvals)
                take([.. approval.Rows.Select(RowOf)]);
            if (approvals.Count < PageSize)
                return;
            after = approvals[^1].First;
        }
    }

    private static bool IsValid(MerkleBlock? block) => block is { Leaves: > 0 and <= MerkleBlock.Size, Hash.Length: 64 } && block.Hash.All(char.IsAsciiHexDigitLower);

    /// <param name="text">A position and a hash, with a space between them.</param>
    private static (long Position, string Hash) RowOf(string text)
    {
        var parts = text.Split(' ');
        return (long.Parse(parts[0], CultureInfo.InvariantCulture), parts[1]);
    }
}
