using System.Data.Common;
using System.Runtime.CompilerServices;
using Approvals.Application.Audit;

namespace Approvals.Storage.Audit;

internal sealed class ChainReader(SqlDatabase database) : IChainReader
{
    /// <summary>Finds the last approval of a page. Both tables are asked, because somebody may have removed the rows of approvals from one of them.</summary>
    private const string EndSql = """
        SELECT id FROM (
          SELECT id FROM (SELECT id FROM approval_requests WHERE id > @after ORDER BY id LIMIT 1 OFFSET @PageSize) stored
          UNION ALL
          SELECT id FROM (
            SELECT approval_id AS id FROM approval_audit_log WHERE approval_id > @after ORDER BY approval_id, version LIMIT 1 OFFSET @PageSize) written) ends
        ORDER BY id LIMIT 1
        """;

    /// <summary>Rows with ids that no approval has: the empty one, after which the pages begin, and on SQLite every text that the service does not ask for.</summary>
    private readonly string strayRowsSql = $"SELECT {JournalRows.Columns} FROM approval_audit_log WHERE approval_id = @Empty"
        + database.Dialect.Either("", $" OR approval_id NOT GLOB '{Guid.Empty.ToString().Replace("0", "[0-9a-f]", StringComparison.Ordinal)}'") + " LIMIT @PageSize";

    /// <summary>How many rows of the journal are read at once. The last chain of a page is read whole.</summary>
    public int PageSize { get; init; } = 2_000;

    /// <remarks>A snapshot for each page, because PostgreSQL keeps deleted rows while there is an older snapshot, and reads of the queues pass over them.</remarks>
    public async IAsyncEnumerable<StoredChain> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var stray = await database.Unlimited.QueryAsync(strayRowsSql, new { Guid.Empty, PageSize }, JournalRows.Read, cancellationToken);
        if (stray.Count > 0)
            yield return new StoredChain(Guid.Empty, stray);
        for (Guid? after = Guid.Empty; after is { } start;)
        {
            (var chains, after) = await database.SnapshotAsync(connection => PageAsync(connection, start, cancellationToken), cancellationToken);
            foreach (var chain in chains)
                yield return chain;
        }
    }

    public async Task<StoredChain?> FindAsync(Guid id, CancellationToken cancellationToken) => (await database.SnapshotAsync(
        connection => ChainsAsync(connection, column => $"{column} = @id", new { id }, cancellationToken), cancellationToken)).SingleOrDefault();

    public async Task<IReadOnlyDictionary<(Guid ApprovalId, int Version), string>> HashesAsync(
        IReadOnlyCollection<Guid> approvalIds, CancellationToken cancellationToken) => (await database.Unlimited.QueryAsync(
        $"SELECT approval_id, version, hash FROM approval_audit_log WHERE approval_id {database.Dialect.In("@ids")}", new { ids = approvalIds.ToArray() },
        row => KeyValuePair.Create((row.GetGuid(0), row.GetInt32(1)), row.GetString(2)), cancellationToken)).ToDictionary();

    /// <summary>For callers that read more of the same approvals at the same moment.</summary>
    /// <returns>The chains of the next approvals, and the last id of the page; null if it was the last page.</returns>
    public async Task<(IReadOnlyList<StoredChain> Chains, Guid? End)> PageAsync(DbConnection connection, Guid after, CancellationToken cancellationToken)
    {
        var ends = await connection.QueryAsync(EndSql, new { after, PageSize }, row => (Guid?)row.GetGuid(0), cancellationToken);
        var end = ends.SingleOrDefault();
        var values = new { after, last = end ?? Guid.AllBitsSet };
        return (await ChainsAsync(connection, column => $"{column} > @after AND {column} <= @last", values, cancellationToken), end);
    }

    /// <param name="isWanted">Makes the condition for a column that contains the ids of approvals.</param>
    private static async Task<IReadOnlyList<StoredChain>> ChainsAsync(
        DbConnection connection, Func<string, string> isWanted, object values, CancellationToken cancellationToken)
    {
        var stored = await connection.QueryAsync(
            $"SELECT id, version, head_hash, state, status, outcome, cause FROM approval_requests WHERE {isWanted("id")}", values,
            row => new StoredChain(row.GetGuid(0), []) { Head = (row.GetInt32(1), row.GetString(2)), State = row.GetString(3), Listed = (row.GetString(4), row.TextOrNull(5), row.TextOrNull(6)) },
            cancellationToken);
        var written = await connection.QueryAsync(
            $"SELECT approval_id, {JournalRows.Columns} FROM approval_audit_log WHERE {isWanted("approval_id")} ORDER BY approval_id, version", values,
            row => (Id: row.GetGuid(0), Row: JournalRows.Read(row)), cancellationToken);
        var (states, rows) = (stored.ToDictionary(chain => chain.ApprovalId), written.ToLookup(row => row.Id, row => row.Row));
        return [.. states.Keys.Union(rows.Select(chain => chain.Key)).Order()
            .Select(id => (states.GetValueOrDefault(id) ?? new StoredChain(id, [])) with { Rows = [.. rows[id]] })];
    }
}
