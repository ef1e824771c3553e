using Approvals.Application.Reading;
using Approvals.Storage.Reading;

namespace Approvals.Storage.Tests.Reading;

public sealed class ListPageTests
{
    [Theory]
    [InlineData(new[] { 11, 11 }, 1, true)]
    [InlineData(new[] { 11 }, 1, false)]
    [InlineData(new[] { 5, 5, 1 }, 2, true)]
    [InlineData(new[] { 5, 5 }, 2, false)]
    [InlineData(new[] { 1, 1, 1, 1 }, 3, true)]
    public async Task Page_of_10_bytes_and_3_rows_has_at_least_one_row_and_names_its_end(int[] sizes, int count, bool hasNext)
    {
        List<ListedApproval> rows = [.. sizes.Select(size => RowOf(Guid.CreateVersion7(), size))];
        var page = new ListPage(limit: 3, maxSize: 10);
        await page.AddAsync(rows.ToAsyncEnumerable());
        var list = page.ToList();
        list.Unreadable.Select(approval => approval.Id).ShouldBe(rows.Take(count).Select(row => row.Key.Id));
        list.Next.ShouldBe(hasNext ? rows[count - 1].Key : null);
    }

    private static ListedApproval RowOf(Guid id, int size) => new(
        new PageKey(null, null, id), null, new UnreadableApproval { Id = id, Version = 1, Status = "pending", Title = "t", Requester = "user:ci", CreatedAt = DateTimeOffset.UnixEpoch }, size);
}
