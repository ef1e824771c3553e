using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;

namespace Approvals.Host.Tests.Support;

/// <summary>A reader that supports only a ping and the lists that a test supplies.</summary>
public sealed class FakeReader : IApprovalReader
{
    public Func<CancellationToken, Task> Ping { get; set; } = _ => Task.CompletedTask;

    public Func<PendingFilter, ApprovalList> Pending { get; init; } = _ => throw new NotSupportedException();

    public Func<HistoryFilter, ApprovalList> History { get; init; } = _ => throw new NotSupportedException();

    public Task PingAsync(CancellationToken cancellationToken) => Ping(cancellationToken);

    public Task<Approval?> FindAsync(Guid id, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<ApprovalList> PendingAsync(Caller reader, PendingFilter filter, CancellationToken cancellationToken) =>
        Task.FromResult(Pending(filter));

    public Task<ApprovalList> HistoryAsync(Caller reader, HistoryFilter filter, CancellationToken cancellationToken) =>
        Task.FromResult(History(filter));

    public Task<IReadOnlyList<JournalRow>> AuditAsync(Guid id, int afterVersion, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<StatisticsReport> StatisticsAsync(StatisticsFilter filter, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<IReadOnlyDictionary<Guid, int>> VersionsAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) =>
        throw new NotSupportedException();
}
