using Approvals.Application;
using Approvals.Application.Deliveries;
using Microsoft.Extensions.Hosting;

namespace Approvals.Channels.Deliveries;

/// <summary>
/// Removes rows that are older than <c>Channels:Retention</c>, one minute after the start and then every hour. All nodes do this at the same time,
/// because each one skips the rows that another one is removing.
/// </summary>
public sealed class RetentionSweeper(IRetentionStore store, DeliveryMetrics metrics, ChannelsOptions options, BackgroundLoop loop, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan AfterStart = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    /// <summary>The pause after each batch. It leaves the disks to the commits of approvals.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        options.Retention == TimeSpan.Zero ? Task.CompletedTask : loop.RunAsync(nameof(RetentionSweeper), SweepAsync, stoppingToken);

    private async Task SweepAsync(CancellationToken cancellationToken)
    {
        for (var wait = AfterStart; ; wait = Interval)
        {
            await Task.Delay(wait, time, cancellationToken);
            await foreach (var batch in store.SweepAsync(options.Retention, cancellationToken))
            {
                metrics.RecordRemoved(batch);
                await Task.Delay(Pause, time, cancellationToken);
            }
        }
    }
}
