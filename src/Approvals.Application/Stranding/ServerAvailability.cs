using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Application.Timers;

namespace Approvals.Application.Stranding;

/// <summary>Determines whether the server could store votes throughout a recent period.</summary>
public sealed class ServerAvailability(
    DatabaseOutage outage, PauseDetector pauses, DatabaseClock clock, INodeTable nodes, ILocalNode self, TimeProvider time)
{
    private readonly long started = time.GetTimestamp();
    private readonly DateTimeOffset startedAt = time.GetUtcNow();

    /// <param name="since">The start of the period, by the database's clock.</param>
    /// <exception cref="JournalUnavailableException">The database is unavailable.</exception>
    public async Task<bool> WasUninterruptedAsync(DateTimeOffset since, CancellationToken cancellationToken)
    {
        pauses.Check();
        var period = clock.Now - since;
        if (outage.IsOngoing || outage.HasFailedWithin(period))
            return false;
        return time.GetElapsedTime(started) >= period || await TookOverWithoutGapAsync(since, cancellationToken);
    }

    /// <summary>This node knows nothing about the time before its start, but the heartbeats of the other nodes were writes.</summary>
    private async Task<bool> TookOverWithoutGapAsync(DateTimeOffset since, CancellationToken cancellationToken)
    {
        var rows = await nodes.ReadAsync(cancellationToken);
        // A server without a cluster has an embedded database, which uses the same clock.
        if (rows is [{ Member: null }])
            return startedAt <= since;
        var coveredUntil = since;
        foreach (var node in rows)
        {
            if (node.StartedAt > coveredUntil)
                return false;
            if (node.Id == self.Id)
                return true;
            var lastHeartbeat = clock.Now - node.HeartbeatAge;
            if (lastHeartbeat > coveredUntil)
                coveredUntil = lastHeartbeat;
        }

        return false;
    }
}
