using System.Collections.Concurrent;
using Approvals.Application.Deliveries;

namespace Approvals.Storage.Deliveries;

/// <summary>The SQL of <see cref="Outbox"/>. Each variant is built once, because every command needs these long texts.</summary>
internal sealed class OutboxStatements(SqlDialect dialect)
{
    private readonly DeliveryStatements deliveries = new(dialect);
    private readonly string readOfAll = EventsOf(dialect, dialect.In("@ids"));
    private readonly ConcurrentDictionary<string, string> reads = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(bool, bool, bool, bool, bool), string> writes = new();

    public string Lock { get; } =
        $"SELECT approval_id FROM approval_intents WHERE {IsGiven(dialect)} {dialect.Lock("FOR UPDATE SKIP LOCKED")}";

    public string Read(WorkQuery which)
    {
        // Ranking the approvals is unnecessary if all of them fit into the batch.
        if (which.Approvals?.Count <= which.Limit)
            return readOfAll;
        var condition = deliveries.IsIn("f", which);
        return reads.TryGetValue(condition, out var sql) ? sql : reads[condition] = BuildRead(condition, which.Approvals is null);
    }

    /// <summary>
    /// An empty list gets no statement, because it contradicts every condition. A contradiction implies the predicate of every partial
    /// index, so PostgreSQL would read a whole partial index to find nothing.
    /// </summary>
    public string Write(bool skipsExisting, bool hasNew, bool hasObsolete, bool hasResolved, bool hasReplaced)
    {
        var variant = (skipsExisting, hasNew, hasObsolete, hasResolved, hasReplaced);
        if (writes.TryGetValue(variant, out var sql))
            return sql;
        var insert = skipsExisting ? deliveries.Insert : deliveries.InsertNew;
        var changes = new[]
        {
            hasNew ? insert : null,
            hasObsolete ? DropObsolete() : null,
            hasResolved ? deliveries.Change("resolved_at = now()", $"id {dialect.In("@resolved")} AND resolved_at IS NULL") : null,
            hasReplaced ? DeleteReplaced() : null,
            $"DELETE FROM approval_intents WHERE {IsGiven(dialect)}",
        };
        return writes[variant] = string.Join(";\n", changes.OfType<string>());
    }

    private static string IsGiven(SqlDialect dialect) =>
        $"approval_id {dialect.In("@ids")} AND approval_id || ' ' || version {dialect.In("@messages")}";

    private string DropObsolete() => deliveries.Change(
        "status = 'dropped', last_error = 'The approval is decided.', next_attempt_at = NULL",
        $"id {dialect.In("@obsolete")} AND status = 'pending' AND (lease_until IS NULL OR lease_until <= now())");

    /// <summary>An update that crashed a node is kept, because the next update would otherwise crash a node too.</summary>
    private string DeleteReplaced() => "DELETE FROM approval_notifications WHERE id " + dialect.InQuery(
        $"""
        SELECT id FROM approval_notifications WHERE id {dialect.In("@replaced")} AND (lease_until IS NULL OR lease_until <= now())
          AND crashes = 0 AND presumed_crashes IS NULL
        ORDER BY id {dialect.Lock("FOR UPDATE")}
        """);

    /// <summary>Selects all events of the approvals with the most urgent events. Events of later commits come after these.</summary>
    private string BuildRead(string condition, bool scansShards)
    {
        var first = $"""
            SELECT f.approval_id, f.priority, f.created_at FROM approval_intents f
            WHERE {condition} AND f.event {dialect.In("@known")} AND NOT EXISTS (
              SELECT 1 FROM approval_intents e
              WHERE e.approval_id = f.approval_id AND e.version < f.version AND e.event {dialect.In("@known")})
            """;
        var approvals = scansShards
            ? dialect.Either(
                postgres: $"""
                SELECT f.approval_id FROM unnest(@Priorities) AS urgency (priority) CROSS JOIN LATERAL (
                  {first} AND f.priority = urgency.priority AND f.created_at >= @Outbox ORDER BY f.created_at LIMIT @Limit) f
                ORDER BY f.priority DESC, f.created_at LIMIT @Limit
                """,
                sqlite: $"SELECT approval_id FROM ({first} ORDER BY f.priority DESC, f.created_at LIMIT @Limit)")
            : $"SELECT f.approval_id FROM ({first} ORDER BY f.priority DESC, f.created_at LIMIT @Limit) f";
        return EventsOf(dialect, dialect.InQuery(approvals));
    }

    /// <summary>The request and the state are null if their hash is in <c>@heads</c>, because this node has them in memory.</summary>
    private static string EventsOf(SqlDialect dialect, string approvals) => $"""
        SELECT i.approval_id, i.version, i.event, i.priority, i.channels, i.recipients, i.created_at, now() AS now, r.head_hash,
          CASE WHEN NOT r.head_hash {dialect.In("@heads")} THEN r.request END AS request,
          CASE WHEN NOT r.head_hash {dialect.In("@heads")} THEN r.state END AS state, NULL AS comments, NULL AS remarks,
          CASE WHEN i.event = 'commented' THEN (
            SELECT l.payload FROM approval_audit_log l WHERE l.approval_id = i.approval_id AND l.version = i.version) END AS payload
        FROM approval_intents i JOIN approval_requests r ON r.id = i.approval_id
        WHERE i.approval_id {approvals}
        ORDER BY i.approval_id, i.version
        """;
}
