using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Channels.Tests.Deliveries;

internal sealed class NoStartGroups : IStartGroups
{
    public Task<StartGroup?> FindAsync(Approval approval, CancellationToken cancellationToken) => Task.FromResult<StartGroup?>(null);

    public Task<IReadOnlyList<Approval>> FindEarlierAsync(Approval approval, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Approval>>([]);

    public Task<IReadOnlyList<Approval>> FindSinceLastStartAsync(Approval approval, StartGroup group, CancellationToken token) =>
        Task.FromResult<IReadOnlyList<Approval>>([]);

    public Task<IReadOnlyList<BlockingRun>> FindBlockingRunsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<BlockingRun>>([]);
}
