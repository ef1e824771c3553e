using System.Data;
using System.Data.Common;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Reading;
using Approvals.Domain.Notifications;

namespace Approvals.Storage.Deliveries;

internal sealed class DeliveryLog(SqlDatabase database, QueueStarts starts, TimeProvider time) : IDeliveryLog, IRecentDeliveries
{
    private const string Columns = "id, approval_id, channel, recipient, event, template, status, attempts, last_error, history, created_at, sent_at, read_at";

    private const string HasCrashed = "(crashes > 0 OR presumed_crashes IS NOT NULL) AND (lease_until IS NULL OR lease_until <= clock_timestamp())";

    private readonly UsedKeys keys = new(database.Dialect, "retry_key");

    public Task<IReadOnlyList<DeliveryRecord>> OfApprovalAsync(Guid approvalId, CancellationToken cancellationToken) => database.Requests.QueryAsync(
        $"""
        SELECT {Columns} FROM approval_notifications
        WHERE approval_id = @approvalId AND (NOT update_only OR event = 'decided') ORDER BY version, created_at, id
        """,
        new { approvalId }, Record, cancellationToken);

    public Task<IReadOnlyList<DeliveryRecord>> ListAsync(DeliveryStatus? status, string? channel, int limit, PageKey? after, CancellationToken cancellationToken) => database.Lists.QueryAsync(
        // The status is a literal, so that the partial index of failures applies.
        $"""
        SELECT {Columns} FROM approval_notifications
        WHERE {(status is null ? "true" : $"status = '{status.Value.ToString().ToLowerInvariant()}'")}{(channel is null ? "" : " AND channel = @channel")}
          {(after is null ? "" : "AND (created_at, id) < (@time, @id)")}
        ORDER BY created_at DESC, id DESC LIMIT @limit
        """,
        new { channel, limit, time = after?.Time, id = after?.Id }, Record, cancellationToken);

    public async Task<DeliveryFailures> FailuresAsync(IEnumerable<string> channels, CancellationToken cancellationToken)
    {
        // A delivery without an address fails before its first attempt, and has its recipient in place of a destination.
        var counts = await database.Lists.QueryAsync(
            """
            SELECT CASE WHEN recipient LIKE 'group:%' AND destination = recipient AND attempts = 0 AND NOT EXISTS (
                SELECT 1 FROM disabled_destinations d WHERE d.channel = n.channel AND d.destination = n.destination) THEN recipient END,
              channel, count(*)
            FROM approval_notifications n WHERE status = 'failed' AND created_at > @since GROUP BY 1, 2 ORDER BY 1
            """,
            new { since = time.GetUtcNow() - DeliveryFailures.Window },
            row => (Group: row.IsDBNull(0) ? null : row.GetString(0), Channel: row.GetString(1), Count: row.GetInt64(2)),
            cancellationToken);
        var configured = channels.ToHashSet(StringComparer.Ordinal);
        var groups = counts.Where(found => configured.Contains(found.Channel)).Select(found => found.Group).OfType<string>();
        return new DeliveryFailures(counts.Sum(found => found.Count), [.. groups.Distinct(StringComparer.Ordinal)]);
    }

    public Task<IReadOnlyList<StuckChannel>> StuckAsync(CancellationToken cancellationToken) => database.Lists.QueryAsync(
        """
        SELECT channel, count(*), clock_timestamp() - min(stuck_since), max(last_error)
        FROM (
          SELECT channel, last_error,
            CASE WHEN last_error IS NOT NULL OR next_attempt_at < clock_timestamp() - @OverdueAfter THEN created_at END AS stuck_since
          FROM approval_notifications WHERE status = 'pending' AND next_attempt_at >= @Deliveries
          ORDER BY next_attempt_at LIMIT @limit) waiting
        GROUP BY channel HAVING count(stuck_since) > 0 ORDER BY channel
        """,
        new { StuckChannel.OverdueAfter, starts.Current.Deliveries, limit = BacklogCounts.MostCounted },
        row => new StuckChannel(row.GetString(0), row.GetInt64(1), row.Span(2), row.IsDBNull(3) ? null : row.GetString(3)),
        cancellationToken);

    public Task<long> CountOverdueMessagesAsync(CancellationToken cancellationToken) => database.Lists.QuerySingleOrDefaultAsync(
        """
        SELECT count(*) FROM (
          SELECT 1 FROM approval_intents
          WHERE priority IN (0, 1, 2, 3) AND created_at >= @Outbox AND created_at < now() - @OverdueAfter LIMIT @limit) overdue
        """,
        new { StuckChannel.OverdueAfter, starts.Current.Outbox, limit = BacklogCounts.MostCounted }, row => row.GetInt64(0),
        cancellationToken);

    public async Task<DeliveryRecord?> RetryAsync(Guid id, string? key, CancellationToken cancellationToken)
    {
        // The lock makes a repeat, which changes nothing, wait for a synchronous standby too.
        var sql = $"""
            {RetrySql(keys.IsNew, keys.WithKey)};
            SELECT {Columns} FROM approval_notifications WHERE id = @id {database.Dialect.Lock("FOR UPDATE")}
            """;
        return (await database.Requests.WriteAsync(sql, new { id, key }, Record, cancellationToken)).SingleOrDefault();
    }

    public async Task<bool> RetryIfFailedAsync(Guid id, CancellationToken cancellationToken)
    {
        var sql = $"{RetrySql("status = 'failed'", "retry_key")} RETURNING id";
        return (await database.Requests.WriteAsync(sql, new { id }, _ => true, cancellationToken)).Count > 0;
    }

    public Task EraseTextsAsync(Guid approvalId, CancellationToken cancellationToken)
    {
        var withoutErrors = database.Dialect.Either(
            postgres: "SELECT jsonb_agg(attempt - 'error' ORDER BY place) FROM jsonb_array_elements(history) WITH ORDINALITY AS attempts (attempt, place)",
            sqlite: "SELECT json_group_array(json_remove(value, '$.error') ORDER BY key) FROM json_each(history)");
        return database.Requests.ExecuteAsync(
            $"""
            UPDATE approval_notifications SET note = NULL, last_error = NULL, history = ({withoutErrors})
            WHERE approval_id = @approvalId AND (note IS NOT NULL OR last_error IS NOT NULL OR history IS NOT NULL)
            """,
            new { approvalId }, cancellationToken);
    }

    /// <summary>
    /// Leaves a leased delivery unchanged, because it is being sent. The operator may have removed the cause of earlier crashes, so the
    /// approval's count starts again, and the delivery runs alone.
    /// </summary>
    /// <param name="condition">What the delivery must meet to be retried.</param>
    /// <param name="retryKey">The new value of <c>retry_key</c>.</param>
    private static string RetrySql(string condition, string retryKey)
    {
        var isRetried = $"id = @id AND {condition} AND (lease_until IS NULL OR lease_until <= clock_timestamp())";
        return $"""
            DELETE FROM disabled_destinations WHERE EXISTS (
              SELECT 1 FROM approval_notifications n
              WHERE {isRetried} AND n.channel = disabled_destinations.channel AND n.destination = disabled_destinations.destination);
            UPDATE approval_notifications AS n SET isolation = 2
            WHERE {isRetried} AND EXISTS (SELECT 1 FROM approval_notifications s WHERE s.approval_id = n.approval_id AND {HasCrashed});
            UPDATE approval_notifications SET crashes = 0, presumed_crashes = NULL
            WHERE {HasCrashed} AND approval_id = (SELECT approval_id FROM approval_notifications WHERE {isRetried});
            UPDATE approval_notifications
            SET status = 'pending', next_attempt_at = clock_timestamp(), schedule_from = attempts, held = false, digest_id = NULL,
              lease_owner = NULL, lease_until = NULL, retry_key = {retryKey}
            WHERE {isRetried}
            """;
    }

    private static DeliveryRecord Record(DbDataReader row) => new()
    {
        Id = row.GetGuid("id"),
        ApprovalId = row.GetGuid("approval_id"),
        Channel = row.GetString("channel"),
        Recipient = row.GetString("recipient"),
        Event = row.GetString("event"),
        Template = row.GetString("template"),
        Status = Enum.Parse<DeliveryStatus>(row.GetString("status"), ignoreCase: true),
        Attempts = row.GetInt32("attempts"),
        LastError = row.TextOrNull("last_error"),
        History = DeliveryJson.Read(row.TextOrNull("history")),
        CreatedAt = row.Time("created_at"),
        SentAt = row.TimeOrNull("sent_at"),
        ReadAt = row.TimeOrNull("read_at"),
    };
}
