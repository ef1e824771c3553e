using Approvals.Application.Cluster;

namespace Approvals.Host.Tests.Support.Api;

internal sealed class NoOlderVersions : IOlderVersions
{
    public Task<bool> IsOneRunningAsync(CancellationToken cancellationToken) => Task.FromResult(false);

    public Task ShutOutAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
