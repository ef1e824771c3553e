using Approvals.Application;
using Approvals.Application.Silence;

namespace Approvals.Host.Operations;

internal sealed class AvailabilityWatcher(ServerAvailability availability, BackgroundLoop loop) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        loop.RunAsync(nameof(AvailabilityWatcher), availability.WatchAsync, stoppingToken);
}
