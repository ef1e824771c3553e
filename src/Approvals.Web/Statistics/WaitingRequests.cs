using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Facts.Naming;

namespace Approvals.Web.Statistics;

/// <summary>The pending requests that have waited longest, and whose votes they wait for.</summary>
/// <param name="Oldest">The requests that still need votes, oldest first.</param>
/// <param name="Count">With those whose state this version cannot read.</param>
/// <param name="IsAll">False when more requests are pending than these.</param>
public sealed record WaitingRequests(IReadOnlyList<ApprovalView> Oldest, int Count, bool IsAll)
{
    /// <summary>Enough to see who is behind. A larger backlog is not read as a whole, because the page would take long.</summary>
    private const int MaxRead = 200;

    /// <summary>One entry for each principal whose vote is missing, those with the most requests first. A request may wait for several.</summary>
    public IReadOnlyList<MissingVotes> ByPrincipal { get; } =
    [
        .. Oldest.SelectMany(view => view.Progress.WaitingOn.DefaultIfEmpty<Principal?>(null).Select(principal => (Principal: principal, view.CreatedAt)))
            .GroupBy(missing => missing.Principal)
            .Select(group => new MissingVotes(group.Key, group.Count(), group.Min(missing => missing.CreatedAt)))
            .OrderByDescending(missing => missing.Requests).ThenBy(missing => missing.Since),
    ];

    /// <summary>How many of the counted requests wait only for a freeze or a start time.</summary>
    public int Ready { get; private init; }

    public required IReadOnlyDictionary<Guid, RequestName> Names { get; init; }

    /// <param name="selected">The page's filter. Its period is ignored, so that the longest waits are never hidden.</param>
    public static async Task<WaitingRequests> ReadAsync(
        IApprovalReader reader, DatabaseClock clock, Caller person, StatisticsFilter selected, CancellationToken aborted)
    {
        var filter = new PendingFilter
        {
            Policy = selected.Policy,
            Service = selected.Service,
            Environment = selected.Environment,
            Sort = PendingSort.Created,
            Limit = MaxRead,
        };
        var pending = await reader.PendingAsync(person, filter, aborted);
        var oldest = pending.Items.Where(approval => approval.Ready is null).Select(clock.ViewOf).ToList();
        return new WaitingRequests(oldest, pending.Items.Count + pending.Unreadable.Count, pending.Next is null)
        {
            Ready = pending.Items.Count - oldest.Count,
            Names = pending.Items.ToDictionary(approval => approval.Id, RequestName.Of),
        };
    }
}
