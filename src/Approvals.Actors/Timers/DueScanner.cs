using Approvals.Application;
using Approvals.Application.Cluster;
using Approvals.Application.Timers;
using Microsoft.Extensions.Hosting;

namespace Approvals.Actors.Timers;

/// <summary>
/// Runs the timers of passive approvals. It reads the timers that fall due soon in the shards of this node, waits for each on the database's clock,
/// and reads again regularly. Each scan begins where the one before ended, because a backup or another old snapshot keeps the timers that have run, and
/// PostgreSQL would read them all. What this misses, <see cref="OverdueScanner"/> finds.
/// </summary>
public sealed class DueScanner(
    IDueTimerSource source, IShards shards, DueQueue queue, DatabaseClock clock, ActorOptions options, BackgroundLoop loop, TimeProvider time)
    : BackgroundService
{
    private static readonly TimeSpan Busy = TimeSpan.FromMilliseconds(20);

    /// <summary>How often the scanner checks the database's clock and the hosted shards while it has timers to run.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>A timer that failed during a short interruption would miss its bound if it waited for the next scan.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>After an outage of the database, overdue timers wait for the rest of this pause.</summary>
    private static readonly TimeSpan LongestFailurePause = TimeSpan.FromSeconds(1);

    /// <summary>How long the timers of a shard may have waited for its next host. A shard moves in a few seconds.</summary>
    private static readonly TimeSpan Move = TimeSpan.FromMinutes(1);

    private readonly PriorityQueue<DueTimer, DateTimeOffset> ahead = new();
    private readonly AsyncSignal changed = new();

    /// <summary>The shards of the last scan, and until when it has found all their timers.</summary>
    private (IReadOnlyList<short> Shards, DateTimeOffset Until) scanned = ([], DateTimeOffset.MaxValue);

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        shards.HostedChanged += (_, _) => changed.Raise();
        queue.Failed += (_, _) => changed.Raise();
        return loop.RunAsync(nameof(DueScanner), TickAsync, LongestFailurePause, stoppingToken);
    }

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            var started = time.GetTimestamp();
            var hosted = shards.Hosted;
            // Because a scan may fail, and each scan begins a new one, what an earlier scan found must not wait for it.
            if (ahead.Count > 0)
                EnqueueDue();
            var full = await ScanAsync(hosted, cancellationToken);
            var retried = time.GetTimestamp();
            while (time.GetElapsedTime(started) < options.ScanInterval && ReferenceEquals(hosted, shards.Hosted))
            {
                EnqueueDue();
                if (time.GetElapsedTime(retried) >= RetryInterval && queue.HasFewFailed)
                {
                    queue.EnqueueFailed(hosted, clock.Now);
                    retried = time.GetTimestamp();
                }

                // A full page ends before the horizon, so the timers after it must not wait for the next regular scan.
                if (full && ahead.Count == 0 && queue.Count < options.ScanLimit / 2)
                    break;
                if (full || ahead.Count > 0 || queue.HasFewFailed)
                    await Task.Delay(full ? Shorter(Pause(started), Busy) : Pause(started), time, cancellationToken);
                else
                    await changed.WaitAsync(Waitable(options.ScanInterval - time.GetElapsedTime(started)), time, cancellationToken);
            }
        }
    }

    /// <summary>Returns true when the page was full, so there may be more timers.</summary>
    private async Task<bool> ScanAsync(IReadOnlyList<short> hosted, CancellationToken cancellationToken)
    {
        if (!clock.IsKnown)
            await ReadAsync([], [], DateTimeOffset.MaxValue, cancellationToken);
        var unhosted = shards.Unhosted;
        // The clock of the database may have been set back.
        var (now, from) = (clock.Now, Earlier(scanned.Until, clock.Now));
        if (unhosted.Count > 0 || !ReferenceEquals(hosted, scanned.Shards))
            from = Earlier(from, now - Move);
        var reading = ReadAsync(hosted, unhosted, from, cancellationToken);
        await EnqueueDueDuringAsync(reading, cancellationToken);
        var batch = await reading;
        scanned = (hosted, Earlier(batch.CompleteUntil ?? batch.DatabaseTime, batch.DatabaseTime));
        ahead.Clear();
        foreach (var timer in batch.Timers)
            ahead.Enqueue(timer, timer.DueAt);
        queue.Ahead = ahead.Count;
        queue.EnqueueFailed(hosted, batch.DatabaseTime);
        return batch.CompleteUntil is not null;
    }

    private async Task<DueTimerBatch> ReadAsync(IReadOnlyList<short> hosted, IReadOnlyList<short> unhosted, DateTimeOffset from, CancellationToken cancellationToken)
    {
        var askedAt = time.GetTimestamp();
        var query = new DueTimerQuery
        {
            Shards = hosted,
            Horizon = options.ScanHorizon,
            Others = unhosted,
            Overdue = options.OverdueAfter,
            From = from,
            Limit = options.ScanLimit,
        };
        var batch = await source.DueAsync(query, cancellationToken);
        clock.Observe(batch.DatabaseTime, askedAt);
        return batch;
    }

    /// <summary>A scan can be slow on a busy node, so the timers that the previous scan found do not wait for its end.</summary>
    private async Task EnqueueDueDuringAsync(Task reading, CancellationToken cancellationToken)
    {
        while (!reading.IsCompleted && !cancellationToken.IsCancellationRequested && ahead.TryPeek(out _, out var due))
        {
            var pause = Waitable(Shorter(due - clock.Now + TimeSpan.FromMilliseconds(1), CheckInterval));
            await reading.WaitAsync(pause, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            EnqueueDue();
        }
    }

    private void EnqueueDue()
    {
        var now = clock.Now;
        while (ahead.TryPeek(out var timer, out var due) && due <= now)
        {
            ahead.Dequeue();
            queue.Enqueue(timer);
        }

        queue.Ahead = ahead.Count;
    }

    private TimeSpan Pause(long started)
    {
        var untilScan = options.ScanInterval - time.GetElapsedTime(started);
        var untilDue = ahead.TryPeek(out _, out var due) ? due - clock.Now + TimeSpan.FromMilliseconds(1) : untilScan;
        return Waitable(Shorter(Shorter(untilDue, untilScan), CheckInterval));
    }

    private static TimeSpan Waitable(TimeSpan pause) => pause > TimeSpan.FromMilliseconds(1) ? pause : TimeSpan.FromMilliseconds(1);

    private static TimeSpan Shorter(TimeSpan left, TimeSpan right) => left < right ? left : right;

    private static DateTimeOffset Earlier(DateTimeOffset left, DateTimeOffset right) => left < right ? left : right;
}
