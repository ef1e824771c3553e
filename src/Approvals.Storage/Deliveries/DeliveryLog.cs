using System.Data.Common;
using Approvals.Application.Deliveries;
using Approvals.Domain.Notifications;

namespace Approvals.Storage.Deliveries;

internal sealed class DeliveryLog(SqlDatabase database) : IDeliveryLog
{
    /// <summary>True unless one of the last 200 retries had the key. The column lists their scopes, which have one length, so that none is part of another.</summary>
    private readonly string isFirst = $"(CAST(@key AS text) IS NULL OR {database.Dialect.Either("strpos", "instr")}(coalesce(retry_key, ''), @key) = 0)";

    private readonly string keys = $"{database.Dialect.Either("right(", "substr(")}coalesce(retry_key || ' ' || @key, @key, retry_key), {database.Dialect.Either("", "-")}{200 * (ScopeLength + 1) - 1})";

    private const int ScopeLength = 32;

    private const string Columns = "id, approval_id, channel, recipient, event, template, status, attempts, last_error, history, created_at, sent_at, read_at";

    public Task<IReadOnlyList<DeliveryRecord>> OfApprovalAsync(Guid approvalId, CancellationToken cancellationToken) => database.Requests.QueryAsync(
        $"""
        SELECT {Columns} FROM approval_notifications
        WHERE approval_id = @approvalId AND (NOT update_only OR event = 'decided') ORDER BY version, created_at, id
        """,
        new { approvalId }, Record, cancellationToken);

    public async Task<DeliveryRecord?> RetryAsync(Guid id, string? key, CancellationToken cancellationToken) => (await database.Requests.WriteAsync(
        // A leased delivery is being sent at this moment, so it is not changed. The lock makes a repeat, which changes nothing, wait for a synchronous standby too.
        $"""
        DELETE FROM disabled_destinations WHERE EXISTS (
          SELECT 1 FROM approval_notifications n
          WHERE n.id = @id AND n.channel = disabled_destinations.channel AND n.destination = disabled_destinations.destination AND {isFirst}
            AND (n.lease_until IS NULL OR n.lease_until <= clock_timestamp()));
        UPDATE approval_notifications SET status = 'pending', next_attempt_at = clock_timestamp(), schedule_from = attempts, held = false, digest_id = NULL,
          lease_owner = NULL, lease_until = NULL, retry_key = {keys}
        WHERE id = @id AND {isFirst} AND (lease_until IS NULL OR lease_until <= clock_timestamp());
        SELECT {Columns} FROM approval_notifications WHERE id = @id {database.Dialect.Lock("FOR UPDATE")}
        """,
        new { id, key }, Record, cancellationToken)).SingleOrDefault();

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

    private static DeliveryRecord Record(DbDataReader row) => new()
    {
        Id = row.GetGuid(0),
        ApprovalId = row.GetGuid(1),
        Channel = row.GetString(2),
        Recipient = row.GetString(3),
        Event = row.GetString(4),
        Template = row.GetString(5),
        Status = Enum.Parse<DeliveryStatus>(row.GetString(6), ignoreCase: true),
        Attempts = row.GetInt32(7),
        LastError = row.TextOrNull(8),
        History = DeliveryJson.Read(row.TextOrNull(9)),
        CreatedAt = row.Time(10),
        SentAt = row.TimeOrNull(11),
        ReadAt = row.TimeOrNull(12),
    };
}
