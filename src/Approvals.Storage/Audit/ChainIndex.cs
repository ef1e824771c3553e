using System.Data.Common;
using Approvals.Application.Audit;

namespace Approvals.Storage.Audit;

/// <summary>
/// Lists approvals with the positions of their journal rows. The <c>akka_journal</c> view cannot do this: it has no state rows, and on PostgreSQL no
/// index serves a lookup by <c>persistence_id</c>.
/// </summary>
/// <param name="connection">A connection whose queries all see the same snapshot.</param>
internal sealed class ChainIndex(DbConnection connection, SqlDialect dialect)
{
    /// <summary>Finds the last approval of a page. It checks both tables, because an approval's rows may have been removed from either one.</summary>
    private const string EndSql = """
        SELECT id FROM (
          SELECT id FROM (SELECT id FROM approval_requests WHERE id > @after ORDER BY id LIMIT 1 OFFSET @size) stored
          UNION ALL
          SELECT id FROM (
            SELECT approval_id AS id FROM approval_audit_log WHERE approval_id > @after ORDER BY approval_id, version LIMIT 1 OFFSET @size) written) ends
        ORDER BY id LIMIT 1
        """;

    /// <param name="size">The approximate number of journal rows. The last chain of a page is always complete.</param>
    /// <returns>The next approvals in id order, and the last id of the page, which is null for the last page.</returns>
    public async Task<(IReadOnlyList<ChainOutline> Outlines, Guid? End)> PageAsync(Guid after, int size, CancellationToken cancellationToken)
    {
        var end = (await connection.QueryAsync(EndSql, new { after, size }, row => (Guid?)row.GetGuid(0), cancellationToken)).SingleOrDefault();
        return (await QueryAsync(column => $"{column} > @after AND {column} <= @last", new { after, last = end ?? Guid.AllBitsSet }, cancellationToken), end);
    }

    public Task<IReadOnlyList<ChainOutline>> FindAsync(Guid[] ids, CancellationToken cancellationToken) =>
        QueryAsync(column => $"{column} {dialect.In("@ids")}", new { ids }, cancellationToken);

    /// <summary>Finds rows with ids that no approval can have: the empty id and, on SQLite, any text that is not a lowercase UUID.</summary>
    /// <returns>One outline with the empty id, or none.</returns>
    public async Task<IReadOnlyList<ChainOutline>> FindStrayAsync(int limit, CancellationToken cancellationToken)
    {
        var malformed = dialect.Either("", $" OR approval_id NOT GLOB '{Guid.Empty.ToString().Replace("0", "[0-9a-f]", StringComparison.Ordinal)}'");
        var rows = await connection.QueryAsync(
            $"SELECT {RowReference.Columns(dialect)} FROM approval_audit_log WHERE approval_id = @Empty{malformed} LIMIT @limit",
            new { Guid.Empty, limit }, RowReference.Read, cancellationToken);
        return rows.Count == 0 ? [] : [new ChainOutline(new StoredChain(Guid.Empty, []), rows)];
    }

    /// <param name="condition">Returns the SQL condition for a column of approval ids.</param>
    private async Task<IReadOnlyList<ChainOutline>> QueryAsync(Func<string, string> condition, object values, CancellationToken cancellationToken)
    {
        var stored = await connection.QueryAsync(
            $"SELECT id, version, head_hash, state, status, outcome, cause FROM approval_requests WHERE {condition("id")}", values,
            row => new StoredChain(row.GetGuid(0), []) { Head = (row.GetInt32(1), row.GetString(2)), State = row.GetString(3), Listed = (row.GetString(4), row.TextOrNull(5), row.TextOrNull(6)) },
            cancellationToken);
        var written = await connection.QueryAsync(
            $"SELECT {RowReference.Columns(dialect)}, approval_id FROM approval_audit_log WHERE {condition("approval_id")} ORDER BY approval_id, version", values,
            row => (Id: row.GetGuid(4), Row: RowReference.Read(row)), cancellationToken);
        var (states, rows) = (stored.ToDictionary(chain => chain.ApprovalId), written.ToLookup(row => row.Id, row => row.Row));
        return [.. states.Keys.Union(rows.Select(chain => chain.Key)).Order()
            .Select(id => new ChainOutline(states.GetValueOrDefault(id) ?? new StoredChain(id, []), [.. rows[id]]))];
    }
}
