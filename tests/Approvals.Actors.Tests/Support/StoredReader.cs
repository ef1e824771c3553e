using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;

namespace Approvals.Actors.Tests.Support;

/// <summary>Reads single approvals and their versions from a journal in memory. It has no lists.</summary>
internal sealed class StoredReader(FakeJournal journal) : IApprovalReader
{
    public Task<Approval?> FindAsync(Guid id, CancellationToken cancellationToken) => Task.FromResult(journal.Stored(id));

    public Task<IReadOnlyDictionary<Guid, int>> VersionsAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<Guid, int>>(ids.Select(journal.Stored).OfType<Approval>().ToDictionary(approval => approval.Id, approval => approval.Version));

    public Task<ApprovalList> PendingAsync(Caller reader, PendingFilter filter, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<ApprovalList> HistoryAsync(Caller reader, HistoryFilter filter, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<IReadOnlyList<JournalRow>> AuditAsync(Guid id, int afterVersion, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<StatisticsReport> StatisticsAsync(StatisticsFilter filter, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task PingAsync(CancellationToken cancellationToken) => throw new NotSupportedException();
}
