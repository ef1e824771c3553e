using Approvals.Application.Cluster;

namespace Approvals.Host.Tests.Api.Support;

internal sealed class NoOlderVersions : IOlderVersions
{
    public Task<bool> IsOneRunningAsync(CancellationToken cancellationToken) => Task.FromResult(false);

    public Task ShutOutAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
