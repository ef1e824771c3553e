using Approvals.Application.Reading;
using Approvals.Domain;

namespace Approvals.Storage.Reading;

/// <summary>Collects the rows of one page. With large approvals it ends before its limit, because the whole page is in memory until it is sent.</summary>
/// <param name="limit">The most rows, at least 1.</param>
/// <param name="maxSize">The most bytes of all rows together. One row is accepted whatever its size is.</param>
internal sealed class ListPage(int limit, long maxSize = ListPage.MaxSize)
{
    public const long MaxSize = 2 * 1024 * 1024;

    private readonly List<ListedApproval> rows = [];
    private long size;

    /// <summary>True once a row was found that belongs to the next page.</summary>
    public bool IsFull { get; private set; }

    /// <summary>How many rows the next query has to find: one more than the page can have, because that row shows that there is a next page.</summary>
    public int Missing => limit + 1 - rows.Count;

    public bool IsEmpty => rows.Count == 0;

    public long Left => maxSize - size;

    public async Task AddAsync(IAsyncEnumerable<ListedApproval> found)
    {
        await foreach (var row in found)
        {
            IsFull = rows.Count == limit || (rows.Count > 0 && size + row.Size > maxSize);
            if (IsFull)
                return;
            rows.Add(row);
            size += row.Size;
        }
    }

    public ApprovalList ToList() => new(
        [.. rows.Select(row => row.Approval).OfType<Approval>()],
        [.. rows.Select(row => row.Unreadable).OfType<UnreadableApproval>()],
        IsFull ? rows[^1].Key : null);
}
