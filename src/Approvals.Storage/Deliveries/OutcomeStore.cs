using System.Data.Common;
using System.Text.Json;
using Approvals.Application.Deliveries;

namespace Approvals.Storage.Deliveries;

/// <summary>Writes what became of leased deliveries, and what follows from a last failure: a disabled destination, a message on another channel.</summary>
internal sealed class OutcomeStore(SqlDatabase database)
{
    private readonly SqlDialect dialect = database.Dialect;
    private readonly DeliveryStatements statements = new(database.Dialect);

    private ISqlPool Pool => database.Deliveries;

    public async Task WriteAsync(string owner, IReadOnlyList<DeliveryOutcome> outcomes, CancellationToken cancellationToken)
    {
        var byEffect = outcomes.ToLookup(outcome => outcome.Disables || outcome.IfAllFailed is { Count: > 0 });
        // In small parts, because each row is searched in the list of the results, and because last failures hold locks for several round trips. If a later part
        // fails, a repeat changes nothing for the earlier ones: their leases are gone.
        foreach (var part in byEffect[false].Chunk(200))
            await Pool.WriteAsync(connection => SettleAsync(connection, owner, part, cancellationToken), cancellationToken);
        foreach (var part in byEffect[true].Chunk(20))
            await Pool.TransactionAsync(connection => FailAsync(connection, owner, [.. part], cancellationToken), cancellationToken);
    }

    /// <summary>
    /// Changes nothing for a delivery whose lease was lost. "Try again" needs the very lease that it came from, because a repeat of it would end the next
    /// lease of this node, whose message would then be sent once more. A suspect that is only postponed, and therefore has no error, remains a suspect.
    /// </summary>
    private Task<int> SettleAsync(
        DbConnection connection, string owner, IEnumerable<DeliveryOutcome> outcomes, CancellationToken cancellationToken) => connection.ExecuteAsync(
        statements.Change(
            $"""
            status = result.status, attempts = n.attempts + CASE WHEN result.attempt IS NULL THEN 0 ELSE 1 END,
              history = CASE WHEN result.attempt IS NULL THEN n.history ELSE {dialect.Either(
                  "coalesce(n.history, '[]') || result.attempt", "json_insert(coalesce(n.history, '[]'), '$[#]', json(result.attempt))")} END,
              last_error = CASE WHEN result.status = 'sent' THEN NULL ELSE coalesce(result.error, n.last_error) END,
              remote_reference = coalesce(result.reference, n.remote_reference),
              sent_at = CASE WHEN result.status = 'sent' THEN clock_timestamp() ELSE n.sent_at END,
              next_attempt_at = CASE WHEN result.status = 'pending' THEN clock_timestamp() + result.after_ms {dialect.Either("* interval '1 millisecond'", "")} END,
              held = result.held, lease_owner = NULL, lease_until = NULL,
              presumed_crashes = NULL, isolation = CASE WHEN result.status = 'pending' AND result.error IS NULL THEN n.isolation ELSE 0 END
            """,
            $"id {dialect.In("@ids")} AND lease_owner = @owner",
            $"""
            JOIN {dialect.Rows("@results", "result", "id uuid, leased_until timestamptz, status text, attempt jsonb, error text, reference text, after_ms bigint, held boolean")}
              ON result.id = locked.id AND (result.status <> 'pending' OR result.leased_until = locked.lease_until)
            """),
        new
        {
            owner,
            ids = outcomes.Select(outcome => outcome.Delivery.Id).ToArray(),
            results = RowsParameter.Of(outcomes.Select(outcome => new
            {
                outcome.Delivery.Id,
                outcome.Delivery.LeasedUntil,
                Status = EnumNames.Of(outcome.Status),
                Attempt = outcome.Attempt is { } attempt ? DeliveryJson.Element(attempt) : (JsonElement?)null,
                outcome.Error,
                outcome.Reference,
                AfterMs = (long)outcome.After.TotalMilliseconds,
                outcome.Held,
            })),
        },
        cancellationToken);

    /// <summary>
    /// Writes the last failures of deliveries. First locks all deliveries about the same events to the same recipients, because two of them may fail at
    /// the same time on two nodes. Each node would otherwise see the other delivery as not failed, and nobody would send the replacement.
    /// </summary>
    private async Task<bool> FailAsync(DbConnection connection, string owner, List<DeliveryOutcome> outcomes, CancellationToken cancellationToken)
    {
        const string Key = "version || ' ' || event || ' ' || recipient";
        var rows = await connection.QueryAsync(
            $"""
            SELECT id, lease_owner FROM approval_notifications
            WHERE approval_id {dialect.In("@ids")} AND {Key} {dialect.In("@keys")} ORDER BY id {dialect.Lock("FOR UPDATE")}
            """,
            new
            {
                ids = outcomes.Select(outcome => outcome.Delivery.ApprovalId).ToArray(),
                keys = outcomes.Select(outcome => $"{outcome.Delivery.Version} {EnumNames.Of(outcome.Delivery.Event)} {outcome.Delivery.Recipient}").ToArray(),
            },
            row => (Id: row.GetGuid(0), Owner: row.TextOrNull(1)), cancellationToken);
        var leased = rows.Where(row => row.Owner == owner).Select(row => row.Id).ToHashSet();
        outcomes.RemoveAll(outcome => !leased.Contains(outcome.Delivery.Id));
        if (outcomes.Count == 0)
            return false;
        await SettleAsync(connection, owner, outcomes, cancellationToken);
        await connection.ExecuteAsync(
            """
            INSERT INTO disabled_destinations (channel, destination, reason, since, address) VALUES (@Channel, @Destination, @reason, clock_timestamp(), @DisabledAddress)
            ON CONFLICT (channel, destination) DO UPDATE SET reason = excluded.reason, since = excluded.since, address = excluded.address
            """,
            outcomes.Where(outcome => outcome.Disables).OrderBy(outcome => outcome.Delivery.Destination, StringComparer.Ordinal)
                .Select(outcome => new { outcome.Delivery.Channel, outcome.Delivery.Destination, reason = outcome.Error ?? "gone", outcome.DisabledAddress }),
            cancellationToken);
        foreach (var (delivery, instead) in outcomes.Select(outcome => (outcome.Delivery, outcome.IfAllFailed ?? [])))
        {
            // A request for a vote is pointless after the decision.
            var failed = instead.Count == 0 ? [] : await connection.QueryAsync(
                $"""
                SELECT clock_timestamp(), status = 'pending' FROM approval_requests
                WHERE id = @ApprovalId AND NOT EXISTS (
                  SELECT 1 FROM approval_notifications
                  WHERE approval_id = @ApprovalId AND version = @Version AND event = @kind AND recipient = @Recipient AND status <> 'failed' AND NOT update_only)
                """,
                new { delivery.ApprovalId, delivery.Version, kind = EnumNames.Of(delivery.Event), delivery.Recipient },
                row => (Now: row.Time(0), IsPending: row.GetBoolean(1)), cancellationToken);
            if (failed is [var (now, isPending)] && instead.Where(next => isPending || !next.IsVoteRequest).ToList() is { Count: > 0 } wanted)
            {
                var made = wanted.Select(next => new NewDeliveryRow(next, delivery.ApprovalId, delivery.Version, delivery.Priority, now));
                await connection.ExecuteAsync(statements.Insert, new { rows = RowsParameter.Of(made), sentAtOnce = DeliveryJson.SentAtOnce(now) }, cancellationToken);
            }
        }

        return true;
    }
}
