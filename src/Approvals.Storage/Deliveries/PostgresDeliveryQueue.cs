using Approvals.Application.Deliveries;

namespace Approvals.Storage.Deliveries;

/// <summary>Finds and leases due deliveries with one statement. Rows that another node is leasing are left out.</summary>
internal sealed class PostgresDeliveryQueue(SqlDatabase database, QueueStarts starts) : DeliveryQueue(database, starts)
{
    private static readonly string DueSql = EmbeddedSql.Read("Approvals.Storage.Deliveries.due.sql");

    private const string IsDue = "n.priority = urgency.priority AND n.next_attempt_at >= @Deliveries AND n.next_attempt_at <= now()";

    public override Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(WorkQuery which, LeaseTerms terms, CancellationToken cancellationToken) => Pool.ReadAsync(
        connection => ReadLeasedAsync(
            connection,
            $"""
            {DueSql.Replace("/*which*/", which.Approvals is null ? $"{IsDue} AND {Statements.IsIn("n", which)}" : Statements.IsIn("n", which), StringComparison.Ordinal)}
            UPDATE approval_notifications n
            SET lease_owner = @Owner, lease_until = clock_timestamp() + @lease, next_attempt_at = clock_timestamp() + @lease, {CrashStatements.TakeOver}
            FROM taken LEFT JOIN approval_requests r ON r.id = taken.approval_id
            WHERE n.id = taken.id
            RETURNING {LeasedColumns}
            """,
            new
            {
                ids = which.Approvals?.ToArray(),
                shards = which.Shards.ToArray(),
                // The deliveries of a few approvals are found by the approval, in one go.
                priorities = which.Approvals is null ? DeliveryStatements.Priorities : [0],
                Starts.Current.Deliveries,
                limit = which.Limit,
                channels = terms.Capacities.Select(capacity => capacity.Channel).ToArray(),
                places = terms.Capacities.Select(capacity => capacity.Places).ToArray(),
                least = terms.Capacities.Select(capacity => (short)capacity.Least).ToArray(),
                corrects = terms.Capacities.Select(capacity => capacity.Corrects).ToArray(),
                busy = TextsOf(terms.Busy),
                decisionsOnly = TextsOf(terms.DecisionsOnly),
                perDestination = terms.PerDestination,
                terms.Owner,
                lease = terms.Lease,
            },
            cancellationToken),
        cancellationToken);
}
