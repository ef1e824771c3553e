using Approvals.Application.Reading;
using Approvals.Domain;

namespace Approvals.Host.Tests.Support.Api;

/// <summary>The in-memory host orders no requests. <see cref="Starting.OrderApiTests"/> uses a database for that.</summary>
internal sealed class NoSupersededRequests : ISupersededRequests
{
    public Task<IReadOnlyList<SupersededRequest>> FindAsync(IReadOnlyList<Approval> created, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<SupersededRequest>>([]);

    public Task<Guid?> FindNewerAsync(Approval approval, CancellationToken cancellationToken) => Task.FromResult<Guid?>(null);

    public Task<DateTimeOffset?> FindFutureCreationAsync(CancellationToken cancellationToken) => Task.FromResult<DateTimeOffset?>(null);
}
