using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Application.Timers;

namespace Approvals.Application.Silence;

/// <summary>
/// Keeps the stored instant since which the server has been able to store votes. A node moves it after a failed write, a pause, a jump of
/// the database's clock, or a start that no other node covered. An undisturbed node writes nothing.
/// </summary>
public sealed class ServerAvailability(
    ISilenceStore store, DatabaseOutage outage, DatabaseClock clock, INodeTable nodes, ILocalNode self, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StartInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(10);

    private readonly Lock gate = new();
    private readonly long started = time.GetTimestamp();
    private DateTimeOffset? lastCheck;

    /// <summary>The end of the last gap that this node has noticed, until it is stored.</summary>
    private DateTimeOffset? unstoredGap;

    private volatile bool isStartRecorded;

    /// <summary>Includes the gaps that this node has not stored yet.</summary>
    /// <exception cref="JournalUnavailableException">The database is unavailable.</exception>
    public async Task<DateTimeOffset> ReadSinceAsync(CancellationToken cancellationToken)
    {
        // The order matters: a gap that is stored meanwhile is then found in at least one of the two places.
        var gap = FindUnstoredGap();
        if (!isStartRecorded && await FindUnstoredStartAsync(cancellationToken) is { } start)
            gap = Later(gap, start.Since);
        return Later(gap, await store.ReadAvailableSinceAsync(cancellationToken)) ?? clock.Now;
    }

    /// <summary>Stores the gaps that this node notices, until it stops.</summary>
    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                if (clock.IsKnown)
                    await StoreAsync(cancellationToken);
            }
            catch (JournalException)
            {
                // The gap is kept for the next attempt. The storage logs the outage.
            }

            await Task.Delay(isStartRecorded ? Interval : StartInterval, time, cancellationToken);
        }
    }

    /// <exception cref="JournalUnavailableException">The database is unavailable.</exception>
    public async Task StoreAsync(CancellationToken cancellationToken)
    {
        if (FindUnstoredGap() is { } gap && !outage.IsOngoing)
        {
            await store.RecordGapAsync(gap, cancellationToken);
            lock (gate)
                unstoredGap = unstoredGap == gap ? null : unstoredGap;
        }

        if (isStartRecorded)
            return;
        var start = await FindUnstoredStartAsync(cancellationToken);
        if (start is { IsCertain: true })
            await store.RecordGapAsync(start.Value.Since, cancellationToken);
        isStartRecorded = start is not { IsCertain: false };
    }

    private static DateTimeOffset? Later(DateTimeOffset? one, DateTimeOffset? other) => one is null || other > one ? other : one;

    private DateTimeOffset? FindUnstoredGap()
    {
        lock (gate)
        {
            var now = clock.Now;
            if (outage.TakeFailure() is { } age)
                unstoredGap = Later(unstoredGap, now - age);
            if (outage.IsOngoing || (now - lastCheck)?.Duration() >= ShortestPause)
                unstoredGap = now;
            lastCheck = now;
            return unstoredGap;
        }
    }

    /// <summary>A start is no gap if a node that was already up has written a heartbeat since.</summary>
    /// <returns>Null if the stored instant applies. The result is not certain while another node may still write that heartbeat.</returns>
    private async Task<(DateTimeOffset Since, bool IsCertain)?> FindUnstoredStartAsync(CancellationToken cancellationToken)
    {
        var now = clock.Now;
        var start = now - time.GetElapsedTime(started);
        var earlier = (await nodes.ReadAsync(cancellationToken))
            .Where(node => node.Id != self.Id && node.State != NodeState.Joining && node.StartedAt < start)
            .ToList();
        if (earlier.Find(node => now - node.HeartbeatAge > start) is not { } covering)
            return (start, !earlier.Exists(node => node.StateAfter(self.NodeTimeout) != NodeState.Gone));
        // The other node may not have stored its start yet.
        return await store.ReadAvailableSinceAsync(cancellationToken) is null ? (covering.StartedAt, true) : null;
    }
}
