using Approvals.Application;
using Approvals.Application.Cluster;
using Approvals.Application.Timers;
using Microsoft.Extensions.Hosting;

namespace Approvals.Actors.Timers;

/// <summary>
/// Runs late timers of all shards during and soon after a membership change. A shard can then be without a host for seconds, or its host
/// can be cut off from the database or still be compiling its code. A host can also be unaware of a timer that a slow stand-in has
/// committed. <see cref="DueScanner"/> alone would miss the deadline guarantee in each case.
/// </summary>
public sealed class MovingShardScanner(
    IDueTimerSource source, IShards shards, DueQueue queue, DatabaseClock clock, ActorOptions options, BackgroundLoop loop,
    TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan IdleInterval = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan ScanInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>A warm host runs a timer sooner, and after this time another node can still meet the bound of one second.</summary>
    private static readonly TimeSpan Late = TimeSpan.FromMilliseconds(400);

    /// <summary>If many timers are due at once, every host needs longer, and running them twice would delay them further.</summary>
    private static readonly TimeSpan LateInBacklog = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Longer than the 4 seconds that it takes to notice a member without a database. Older timers are left to <see cref="DueScanner"/>,
    /// so that the nodes do not all process the same backlog.
    /// </summary>
    private static readonly TimeSpan Oldest = TimeSpan.FromSeconds(6);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        loop.RunAsync(nameof(MovingShardScanner), ScanAsync, stoppingToken);

    private async Task ScanAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            await Task.Delay(time.Align(shards.MayDelayTimers ? ScanInterval : IdleInterval), time, cancellationToken);
            if (!shards.MayDelayTimers || !clock.IsKnown)
                continue;
            var query = new DueTimerQuery
            {
                Shards = [],
                Horizon = TimeSpan.Zero,
                Others = Shard.All,
                Overdue = queue.HasBacklog ? LateInBacklog : Late,
                From = clock.Now - Oldest,
                Limit = options.ScanLimit,
            };
            foreach (var timer in (await source.DueAsync(query, cancellationToken)).Timers)
                queue.Enqueue(timer);
        }
    }
}
