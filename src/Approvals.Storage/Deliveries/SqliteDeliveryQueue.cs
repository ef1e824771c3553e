using Approvals.Application.Deliveries;

namespace Approvals.Storage.Deliveries;

/// <summary>Finds due deliveries channel by channel. Nobody else writes meanwhile, because SQLite has one writer.</summary>
internal sealed class SqliteDeliveryQueue(SqlDatabase database, QueueStarts starts) : DeliveryQueue(database, starts)
{
    // One message at a time about an approval to a destination, in order. The update of an earlier message can be sent at any time, so it waits for all
    // that is due, and delays nothing before it is sent itself. The plus signs make SQLite look for the other deliveries by approval. Without them it may
    // look among all that wait for the destination, for each of them.
    // A program that has refused an event gets the next ones before that is sent again.
    // A decision goes before deliveries that have failed or that take long, unless such a delivery becomes the message that the decision corrects.
    // The oldest delivery of a digest collects the others. If each were leased by itself, each would be sent by itself.
    private const string IsDue = """
        n.status = 'pending' AND n.channel = @Channel AND n.priority IN (SELECT value FROM json_each(@Priorities)) AND n.priority >= @least AND n.next_attempt_at <= now()
          AND n.channel || ' ' || n.destination NOT IN (SELECT value FROM json_each(@busy))
          AND (n.channel || ' ' || n.destination NOT IN (SELECT value FROM json_each(@decisionsOnly)) OR n.event = 'decided' AND n.attempts = n.schedule_from)
          AND NOT EXISTS (
            SELECT 1 FROM approval_notifications e
            WHERE e.approval_id = n.approval_id AND +e.channel = n.channel AND +e.destination = n.destination AND e.id <> n.id AND e.status = 'pending'
              AND (e.lease_until > now() OR NOT e.update_only AND CASE WHEN n.update_only THEN e.next_attempt_at <= now() ELSE e.version < n.version END)
              AND (n.channel <> 'webhook' OR e.attempts = e.schedule_from OR e.next_attempt_at <= now() OR e.lease_until > now())
              AND (n.event <> 'decided' OR CASE
                WHEN e.lease_until > now() THEN @Corrects OR e.lease_until > now() + @Lease - 250
                ELSE e.attempts = e.schedule_from AND n.channel || ' ' || n.destination NOT IN (SELECT value FROM json_each(@decisionsOnly)) END))
          AND (NOT n.held AND n.digest_id IS NULL OR NOT EXISTS (
            SELECT 1 FROM approval_notifications o
            WHERE o.channel = n.channel AND o.destination = n.destination AND o.status = 'pending' AND (o.held OR o.digest_id IS NOT NULL)
              AND o.digest_id IS n.digest_id AND (o.created_at, o.id) < (n.created_at, n.id)))
        """;

    public override Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(WorkQuery which, LeaseTerms terms, CancellationToken cancellationToken) => Pool.TransactionAsync(
        async connection =>
        {
            var picked = new HashSet<Guid>();
            foreach (var capacity in terms.Capacities.Where(capacity => capacity.Places > 0))
            {
                var near = await connection.QueryAsync(
                    $"SELECT n.id, n.destination FROM approval_notifications n WHERE {Statements.IsIn("n", which)} AND {IsDue} ORDER BY n.priority DESC, n.next_attempt_at LIMIT @limit",
                    new
                    {
                        ids = which.Approvals?.ToArray(),
                        capacity.Channel,
                        DeliveryStatements.Priorities,
                        least = (int)capacity.Least,
                        busy = TextsOf(terms.Busy),
                        decisionsOnly = TextsOf(terms.DecisionsOnly),
                        capacity.Corrects,
                        terms.Lease,
                        limit = capacity.Places * 8,
                    },
                    row => (Id: row.GetGuid(0), Destination: row.GetString(1)), cancellationToken);
                // For each destination at most as many as it takes at a time, so that a slow destination with a long queue leaves room for the others.
                var taken = new Dictionary<string, int>(StringComparer.Ordinal);
                picked.UnionWith(near
                    .Where(delivery => (taken[delivery.Destination] = taken.GetValueOrDefault(delivery.Destination) + 1)
                        <= (terms.DecisionsOnly.Contains(new DestinationKey(capacity.Channel, delivery.Destination)) ? 1 : terms.PerDestination))
                    .Select(delivery => delivery.Id)
                    .Take(capacity.Places));
            }

            return await LeaseAsync(connection, picked, terms, cancellationToken);
        },
        cancellationToken);
}
