using Approvals.Application.Timers;

namespace Approvals.Storage.Timers;

/// <summary>
/// Finds a time in the future among the journal's events and this process's earlier readings. Events are compared with the clock and never
/// with each other, because concurrent commits are not in order of time.
/// </summary>
internal sealed class ClockHistory(SqlDatabase database, TimeProvider time) : IClockHistory
{
    /// <summary>
    /// The last event, and those of the newest pending and the newest decided request. The requests keep the evidence after further
    /// events were written. Each part reads one end of an index.
    /// </summary>
    private const string LatestEventSql = """
        SELECT at, position FROM (
          SELECT * FROM (SELECT at, position FROM approval_audit_log ORDER BY position DESC LIMIT 1) last_written
          UNION ALL
          SELECT * FROM (
            SELECT at, position FROM approval_audit_log
            WHERE approval_id = (SELECT id FROM approval_requests WHERE status = 'pending' ORDER BY created_at DESC, id DESC LIMIT 1)
            ORDER BY version DESC LIMIT 1) last_created
          UNION ALL
          SELECT * FROM (
            SELECT at, position FROM approval_audit_log
            WHERE approval_id = (SELECT id FROM approval_requests WHERE decided_at IS NOT NULL ORDER BY decided_at DESC, id DESC LIMIT 1)
            ORDER BY version DESC LIMIT 1) last_decided) candidates
        ORDER BY at DESC, position DESC LIMIT 1
        """;

    private const string FirstEventAfterSetbackSql =
        "SELECT at FROM approval_audit_log WHERE position > @Position AND at <= @now ORDER BY position LIMIT 1";

    /// <summary>Allows for small corrections by NTP, and for the clock of a promoted standby.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(5);

    /// <summary>Without a limit, correcting a clock that was a year ahead would be reported for a year.</summary>
    private static readonly TimeSpan ReportedFor = TimeSpan.FromDays(1);

    private volatile Reading? highest;

    public async Task<ClockSetback?> FindSetbackAsync(CancellationToken cancellationToken)
    {
        // The clock is read last, so that nothing that happens meanwhile appears to be in the future.
        var earlier = highest;
        var latest = await database.Background.QuerySingleOrDefaultAsync(
            LatestEventSql, null, row => new JournalEvent(row.Time(0), row.GetInt64(1)), cancellationToken);
        var now = await database.Background.QuerySingleOrDefaultAsync(
            "SELECT clock_timestamp()", null, row => row.Time(0), cancellationToken);

        var reached = now;
        if (earlier is not null && earlier.At > now && time.GetElapsedTime(earlier.Timestamp) < ReportedFor)
            reached = earlier.At;
        else
            highest = new Reading(now, time.GetTimestamp());
        if (latest is not null && latest.At > reached && await IsSetbackRecentAsync(latest, now, cancellationToken))
            reached = latest.At;
        return reached - now > Tolerance ? new ClockSetback(reached, now) : null;
    }

    private async Task<bool> IsSetbackRecentAsync(JournalEvent future, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var since = await database.Background.QuerySingleOrDefaultAsync(
            FirstEventAfterSetbackSql, new { future.Position, now }, row => row.TimeOrNull(0), cancellationToken);
        return since is null || now - since < ReportedFor;
    }

    private sealed record JournalEvent(DateTimeOffset At, long Position);

    private sealed record Reading(DateTimeOffset At, long Timestamp);
}
