using Approvals.Application.Gateway;
using Approvals.Application.Statistics;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;

namespace Approvals.Application.Reading;

/// <summary>
/// Runs the due timers of an approval before it is read by id, if its deadline has passed and no node has run them yet, because all nodes were down
/// or its node has just failed. Otherwise the read would return a pending approval, while a vote would find that the timeout has decided it. Lists
/// are read as they are.
/// </summary>
public sealed class TimeoutAwareReader(IApprovalReader inner, IApprovalGateway gateway, DatabaseClock clock) : IApprovalReader
{
    public async Task<Approval?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        var found = await inner.FindAsync(id, cancellationToken);
        if (found is not Approval.Pending { Deadline: { } deadline } || !clock.IsKnown || clock.Now < deadline)
            return found;
        try
        {
            await gateway.AskAsync(id, new ApprovalCommand.RunDueTimers(), cancellationToken);
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Nothing can be written at this moment, but the approval can still be read.
            return found;
        }

        return await inner.FindAsync(id, cancellationToken);
    }

    public Task<IReadOnlyList<Guid>> PendingProposalsAboutAsync(Guid id, CancellationToken cancellationToken) =>
        inner.PendingProposalsAboutAsync(id, cancellationToken);

    public Task<ApprovalList> PendingAsync(Caller reader, PendingFilter filter, CancellationToken cancellationToken) =>
        inner.PendingAsync(reader, filter, cancellationToken);

    public Task<ApprovalList> HistoryAsync(Caller reader, HistoryFilter filter, CancellationToken cancellationToken) =>
        inner.HistoryAsync(reader, filter, cancellationToken);

    public Task<IReadOnlyList<JournalRow>> AuditAsync(Guid id, int afterVersion, CancellationToken cancellationToken) =>
        inner.AuditAsync(id, afterVersion, cancellationToken);

    public Task<StatisticsReport> StatisticsAsync(StatisticsFilter filter, CancellationToken cancellationToken) =>
        inner.StatisticsAsync(filter, cancellationToken);

    public Task<IReadOnlyDictionary<Guid, int>> VersionsAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) =>
        inner.VersionsAsync(ids, cancellationToken);

    public Task PingAsync(CancellationToken cancellationToken) => inner.PingAsync(cancellationToken);
}
