using Approvals.Application.Reading;
using Approvals.Domain.Principals;

namespace Approvals.Web.Rendering;

/// <summary>
/// Rows that a script requests by id, because their approvals changed. The answer has the present state of each approval and whether it belongs to
/// the list, so that the script reads single rows and not the whole list.
/// </summary>
/// <param name="Matching">The requested approvals that match the filters of the list.</param>
/// <param name="Others">The other requested approvals that the person may see.</param>
public sealed record NamedRows(ApprovalList Matching, ApprovalList Others, DateTimeOffset Now)
{
    private const int Most = 50;

    /// <summary>The ids in the address, at most 50; null when the address has no ids.</summary>
    public static IReadOnlyList<Guid>? Ids(HttpRequest request) => request.Query["ids"].ToString() is { Length: > 0 } text
        ? [.. text.Split(',').Select(id => Guid.TryParseExact(id, "D", out var parsed) ? parsed : Guid.Empty).Where(id => id != Guid.Empty).Distinct().Take(Most)]
        : null;

    public static async Task<NamedRows> ReadAsync(
        IApprovalReader reader, Caller person, IReadOnlyList<Guid> ids, Func<Task<ApprovalList>> list, DateTimeOffset now, CancellationToken aborted)
    {
        var belonging = ids.Count == 0 ? ApprovalList.Empty : await list();
        List<Guid> rest = [.. ids.Except(belonging.Items.Select(approval => approval.Id)).Except(belonging.Unreadable.Select(approval => approval.Id))];
        if (rest.Count == 0)
            return new NamedRows(belonging, ApprovalList.Empty, now);
        // Pending approvals are read first, so that the second read finds an approval that is decided between the two reads.
        var pending = await reader.PendingAsync(person, new PendingFilter { Sort = PendingSort.Deadline, Limit = Most, Only = rest }, aborted);
        var decided = await reader.HistoryAsync(person, new HistoryFilter { Limit = Most, Only = rest }, aborted);
        var others = new ApprovalList(
            [.. pending.Items.Concat(decided.Items).GroupBy(approval => approval.Id).Select(same => same.Last())],
            [.. pending.Unreadable.Concat(decided.Unreadable).GroupBy(approval => approval.Id).Select(same => same.Last())], null);
        return new NamedRows(belonging, others, now);
    }
}
