using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Facts.Sources;

namespace Approvals.Application.Review;

/// <summary>Reads the requests that a request's commits are compared with.</summary>
public sealed class ShippedChangesReader(IStartGroups groups, IApprovalReader approvals)
{
    /// <returns>Null, without a query, if the request has no source.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<ShippedChanges?> ReadAsync(Approval approval, CancellationToken cancellationToken)
    {
        if (approval.Request.Source is null)
            return null;
        // The earlier requests are read first. One that starts between the two reads is then found as the last run.
        var earlier = await groups.FindEarlierAsync(approval, cancellationToken);
        if (await groups.FindAsync(approval, cancellationToken) is not { } group || group.HasStartAfter(approval))
            return new ShippedChanges(approval, lastRun: null, earlier: []);
        if (group.StartBefore(approval) is not { } start)
            return new ShippedChanges(approval, LastRun.None, earlier);
        return new ShippedChanges(approval, new LastRun(await approvals.FindAsync(start.Id, cancellationToken), Exists: true), earlier);
    }
}
