using System.Runtime.CompilerServices;
using Approvals.Application.Audit;

namespace Approvals.Storage.Audit;

internal sealed class JournalExport(SqlDatabase database) : IJournalExport
{
    public int PageSize { get; init; } = 2_000;

    public async IAsyncEnumerable<ExportedRow> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var last = await database.Unlimited.QuerySingleOrDefaultAsync(
            "SELECT coalesce(max(position), 0) FROM approval_audit_log", null, row => row.GetInt64(0), cancellationToken);
        await foreach (var row in ReadAsync(long.MinValue, last, cancellationToken))
            yield return row;
    }

    /// <remarks>In pages, because PostgreSQL keeps every row that was deleted since the oldest running statement began.</remarks>
    public async IAsyncEnumerable<ExportedRow> ReadAsync(long from, long last, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        for (var (after, count) = (from, PageSize); count == PageSize;)
        {
            var page = await database.Unlimited.QueryAsync(
                $"SELECT approval_id, position, {JournalRows.Columns} FROM approval_audit_log WHERE position > @after AND position <= @last ORDER BY position LIMIT @PageSize",
                new { after, last, PageSize }, row => new ExportedRow(row.GetGuid(0), row.GetInt64(1), JournalRows.Read(row)), cancellationToken);
            foreach (var row in page)
                yield return row;
            (after, count) = (page.Count > 0 ? page[^1].Position : last, page.Count);
        }
    }
}
