using Approvals.Application.Statistics;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Application.Reading;

/// <summary>
/// Reads approvals from the database, never from the memory of an actor. Every read sees all commands that were answered before it began.
/// </summary>
/// <remarks>All methods throw <see cref="Journal.JournalUnavailableException"/> when the database does not answer.</remarks>
public interface IApprovalReader
{
    /// <summary>The whole approval; null if there is none, or if the reader may not know that it exists.</summary>
    async Task<Approval?> FindAsync(Guid id, Caller reader, CancellationToken cancellationToken)
    {
        var approval = await FindAsync(id, cancellationToken);
        if (approval is null || Visibility.MayRead(approval, reader))
            return approval;
        // Whoever is asked to approve an override must see what it would decide.
        foreach (var proposalId in reader.IsAdminApprover ? await PendingProposalsAboutAsync(id, cancellationToken) : [])
        {
            if (await FindAsync(proposalId, cancellationToken) is Approval.Pending proposal && Visibility.MayRead(proposal, reader))
                return approval;
        }

        return null;
    }

    /// <summary>The pending administration requests that override this approval or replace one of its approvers.</summary>
    Task<IReadOnlyList<Guid>> PendingProposalsAboutAsync(Guid id, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Guid>>([]);

    /// <summary>The whole approval, for the service itself; null if there is none. What is shown to somebody is read by the method above.</summary>
    Task<Approval?> FindAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>
    /// Pending approvals that the reader may see; with <see cref="PendingFilter.Mine"/> only those that wait for the reader's vote.
    /// </summary>
    Task<ApprovalList> PendingAsync(Caller reader, PendingFilter filter, CancellationToken cancellationToken);

    /// <summary>Decided approvals that the reader may see, by time of decision.</summary>
    Task<ApprovalList> HistoryAsync(Caller reader, HistoryFilter filter, CancellationToken cancellationToken);

    /// <summary>The journal rows of one approval with a version above <paramref name="afterVersion"/>, in the order of versions.</summary>
    Task<IReadOnlyList<JournalRow>> AuditAsync(Guid id, int afterVersion, CancellationToken cancellationToken);

    /// <summary>All journal rows of several approvals, for an export. The rows of each approval are in the order of versions.</summary>
    async Task<ILookup<Guid, JournalRow>> AuditsAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken)
    {
        var rows = new List<(Guid Id, JournalRow Row)>();
        foreach (var id in ids)
            rows.AddRange((await AuditAsync(id, 0, cancellationToken)).Select(row => (id, row)));
        return rows.ToLookup(found => found.Id, found => found.Row);
    }

    /// <summary>Statistics of the approvals that were created in the filter's period.</summary>
    Task<StatisticsReport> StatisticsAsync(StatisticsFilter filter, CancellationToken cancellationToken);

    /// <summary>
    /// The versions of several approvals, for subscribers whose signal was lost. The result has no entry for an id that does not exist.
    /// </summary>
    Task<IReadOnlyDictionary<Guid, int>> VersionsAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken);

    /// <summary>Throws an exception if the database cannot answer queries.</summary>
    Task PingAsync(CancellationToken cancellationToken);
}
