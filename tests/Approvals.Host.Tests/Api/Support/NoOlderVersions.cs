using Approvals.Application.Cluster;

namespace Approvals.Host.Tests.Api.Support;

internal sealed class NoOlderVersions : IOlderVersions
{
    public Task<bool> IsOneRunningAsync(NewFeature feature, CancellationToken cancellationToken) => Task.FromResult(false);

    public Task ShutOutAsync(NewFeature feature, CancellationToken cancellationToken) => Task.CompletedTask;
}
