using Approvals.Application.Changes;

namespace Approvals.Host.Tests.Changes;

internal sealed class EmptyEventLog : IEventLog
{
    public Task<long> NewestAsync(CancellationToken cancellationToken) => Task.FromResult(0L);

    public Task<EventPage> ReadAsync(long after, IReadOnlyCollection<long> missing, int limit, CancellationToken cancellationToken) => Task.FromResult(new EventPage([], 1, 1));
}
