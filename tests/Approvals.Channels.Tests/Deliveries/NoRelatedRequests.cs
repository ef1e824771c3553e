using Approvals.Application.Reading;
using Approvals.Domain;

namespace Approvals.Channels.Tests.Deliveries;

internal sealed class NoRelatedRequests : IRelatedRequests
{
    public Task<IReadOnlyList<Approval>> FindAsync(Approval approval, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Approval>>([]);

    public Task<Approval.Decided?> FindPredecessorAsync(Approval approval, CancellationToken cancellationToken) =>
        Task.FromResult<Approval.Decided?>(null);

    public Task<bool> HasStarterLeftAsync(Approval approval, CancellationToken cancellationToken) => Task.FromResult(false);

    public Task<DateTimeOffset?> FindRestoreAsync(Approval approval, CancellationToken cancellationToken) =>
        Task.FromResult<DateTimeOffset?>(null);
}
