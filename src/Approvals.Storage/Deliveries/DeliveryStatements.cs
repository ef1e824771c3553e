using Approvals.Application.Deliveries;
using Approvals.Domain.Requests;

namespace Approvals.Storage.Deliveries;

/// <summary>The SQL that outbox, queue and outcomes share.</summary>
internal sealed class DeliveryStatements(SqlDialect dialect)
{
    private const string InsertedColumns = """
        id, approval_id, version, event, priority, created_at, shard, recipient, channel, destination, template, status, asks, update_only, last_error, note,
          fallbacks
        """;

    /// <summary>Every priority that a delivery can have, because an index finds what is due within one priority.</summary>
    public static readonly short[] Priorities = [.. Enum.GetValues<Priority>().Append(IDeliveryQueue.UpdatePriority).Select(priority => (short)priority)];

    /// <summary>Inserts deliveries, and skips those that exist.</summary>
    public string Insert => field ??= $"{InsertNew}\nWHERE true ON CONFLICT DO NOTHING";

    /// <summary>An in-app notification is delivered as soon as its row exists, so the row begins with one successful attempt: <c>@sentAtOnce</c>.</summary>
    public string InsertNew { get; } = $"""
        INSERT INTO approval_notifications ({InsertedColumns}, next_attempt_at, sent_at, attempts, history, resolved_at)
        SELECT {InsertedColumns}, CASE WHEN status = 'pending' THEN coalesce(not_before, now()) END, CASE WHEN status = 'sent' THEN now() END,
          CASE WHEN status = 'sent' THEN 1 ELSE 0 END, CASE WHEN status = 'sent' THEN {dialect.Either("(SELECT CAST(@sentAtOnce AS jsonb))", "@sentAtOnce")} END,
          CASE WHEN resolved THEN now() END
        FROM {dialect.Rows("@rows", "made", NewDeliveryRow.Columns)}
        """;

    /// <summary>Changes the deliveries <c>n</c>, which it locks in order of id. <paramref name="join"/> can add a table to those that were <c>locked</c>.</summary>
    public string Change(string changes, string condition, string join = "") => $"""
        UPDATE approval_notifications AS n SET {changes}
        FROM (SELECT id, lease_until FROM approval_notifications WHERE {condition} ORDER BY id {dialect.Lock("FOR NO KEY UPDATE")}) locked {join}
        WHERE n.id = locked.id
        """;

    /// <summary>The condition that selects the work for the approvals in <c>@ids</c> or in <c>@shards</c>.</summary>
    public string IsIn(string table, WorkQuery which) => which.Approvals is null ? IsHosted(table) : $"{table}.approval_id {dialect.In("@ids")}";

    /// <summary>SQLite has one process, which hosts all shards.</summary>
    public string IsHosted(string table) => dialect.Either($"{table}.shard = ANY (@shards)", "true");
}
