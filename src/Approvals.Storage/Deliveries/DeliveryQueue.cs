using System.Data;
using System.Data.Common;
using System.Text.Json;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Notifications;
using Approvals.Domain.Requests;
using Approvals.Storage.Preferences;

namespace Approvals.Storage.Deliveries;

/// <summary>Whoever locks several deliveries locks them in order of id, because any other order could cause a deadlock.</summary>
internal abstract class DeliveryQueue(SqlDatabase database, QueueStarts starts) : IDeliveryQueue
{
    /// <summary>What <see cref="ReadLeasedAsync"/> reads of a delivery <c>n</c> and its approval <c>r</c>.</summary>
    protected const string LeasedColumns = """
        n.id, n.approval_id, n.version, n.event, n.recipient, n.channel, n.destination, n.template, n.priority, n.attempts - n.schedule_from AS attempts,
          n.asks, n.update_only, n.held, n.digest_id, n.note,
          (SELECT e.remote_reference FROM approval_notifications e
           WHERE e.approval_id = n.approval_id AND e.channel = n.channel AND e.destination = n.destination AND e.remote_reference IS NOT NULL AND NOT e.update_only
           ORDER BY e.sent_at DESC, e.version DESC LIMIT 1) AS remote_reference,
          (SELECT d.reason FROM disabled_destinations d WHERE d.channel = n.channel AND d.destination = n.destination) AS disabled_reason,
          n.fallbacks, n.created_at, clock_timestamp() AS now, n.schedule_from, r.request, r.state, r.comments, r.remarks,
          (SELECT d.address FROM disabled_destinations d WHERE d.channel = n.channel AND d.destination = n.destination) AS disabled_address
        """;

    private const string InsertedColumns = """
        id, approval_id, version, event, priority, created_at, shard, recipient, channel, destination, template, status, asks, update_only, last_error, note,
          fallbacks
        """;

    /// <summary>Events of a newer version must not take the places of the others in a batch.</summary>
    private static readonly string[] KnownEvents = [.. Enum.GetValues<NotificationKind>().Select(kind => EnumNames.Of(kind))];

    /// <summary>Every priority that a delivery can have, because an index finds what is due within one priority.</summary>
    protected static readonly short[] Priorities = [.. Enum.GetValues<Priority>().Append(IDeliveryQueue.UpdatePriority).Select(priority => (short)priority)];

    private readonly SqlDialect dialect = database.Dialect;

    /// <summary>The condition that selects the outbox messages of <see cref="KeysOf"/>.</summary>
    private readonly string isGiven = $"approval_id {database.Dialect.In("@ids")} AND approval_id || ' ' || version {database.Dialect.In("@messages")}";

    /// <summary>An in-app notification is delivered as soon as its row exists, so the row begins with one successful attempt: <c>@sentAtOnce</c>.</summary>
    private readonly string insert = $"""
        INSERT INTO approval_notifications ({InsertedColumns}, next_attempt_at, sent_at, attempts, history)
        SELECT {InsertedColumns}, CASE WHEN status = 'pending' THEN coalesce(not_before, now()) END, CASE WHEN status = 'sent' THEN now() END,
          CASE WHEN status = 'sent' THEN 1 ELSE 0 END, CASE WHEN status = 'sent' THEN {database.Dialect.Either("(SELECT CAST(@sentAtOnce AS jsonb))", "@sentAtOnce")} END
        FROM {database.Dialect.Rows("@rows", "made", NewDeliveryRow.Columns)}
        WHERE true ON CONFLICT DO NOTHING
        """;

    protected ISqlPool Pool => database.Deliveries;

    protected QueueStarts Starts => starts;

    public abstract Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(WorkQuery which, LeaseTerms terms, CancellationToken cancellationToken);

    public async Task<DueWork> FindDueAsync(IReadOnlyList<short> shards, IReadOnlyCollection<string> channels, CancellationToken cancellationToken)
    {
        await starts.AdvanceAsync(cancellationToken);
        return new DueWork(starts.Current.HasDueDeliveries ? await DueChannelsAsync(shards, channels, cancellationToken) : [], starts.Current.HasOutbox);
    }

    private Task<IReadOnlyList<string>> DueChannelsAsync(IReadOnlyList<short> shards, IReadOnlyCollection<string> channels, CancellationToken cancellationToken) =>
        Pool.QueryAsync(
            $"""
            SELECT item.value FROM {dialect.Items("@channels")}
            WHERE EXISTS (
              SELECT 1 FROM approval_notifications n
              WHERE n.status = 'pending' AND n.channel = item.value AND n.priority {dialect.In("@Priorities")} AND n.next_attempt_at >= @Deliveries AND n.next_attempt_at <= now()
                AND {IsHosted("n")})
            """,
            new { channels = channels.ToArray(), shards = shards.ToArray(), Priorities, starts.Current.Deliveries }, row => row.GetString(0), cancellationToken);

    public Task<IReadOnlyList<LeasedDelivery>> LeaseDigestAsync(
        LeasedDelivery first, LeaseTerms terms, int limit, CancellationToken cancellationToken) => Pool.TransactionAsync(
        async connection =>
        {
            // Deliveries that were collected before stay together. A decision that does not wait for a digest is sent by itself.
            var belongs = first.Digest is null
                ? """
                    channel = @Channel AND destination = @Destination AND digest_id IS NULL AND priority < 2 AND NOT update_only
                      AND (held OR attempts = schedule_from AND event <> 'decided')
                    """
                : "digest_id = @Digest";
            var others = await connection.QueryAsync(
                $"""
                SELECT id FROM approval_notifications
                WHERE status = 'pending' AND id <> @Id AND (lease_until IS NULL OR lease_until <= now()) AND {belongs}
                ORDER BY created_at, id LIMIT @limit {dialect.Lock("FOR UPDATE SKIP LOCKED")}
                """,
                new { first.Id, first.Digest, first.Channel, first.Destination, limit }, row => row.GetGuid(0), cancellationToken);
            if (first.Digest is null && others.Count > 0)
            {
                await connection.ExecuteAsync(
                    $"UPDATE approval_notifications SET digest_id = @Id WHERE id {dialect.In("@joined")}",
                    new { first.Id, joined = others.Append(first.Id).ToArray() }, cancellationToken);
            }

            return await LeaseAsync(connection, others, terms, cancellationToken);
        },
        cancellationToken);

    public Task<IReadOnlyList<OutboxMessage>> ReadOutboxAsync(
        WorkQuery which, Func<IEnumerable<string>, IEnumerable<string>> peopleOf, CancellationToken cancellationToken) => Pool.ReadAsync(
        async connection =>
        {
            // The approvals with the most urgent events, and all events of each. Events of later commits come after these.
            var first = $"""
                SELECT f.approval_id, f.priority, f.created_at FROM approval_intents f
                WHERE {IsIn("f", which)} AND f.event {dialect.In("@known")} AND NOT EXISTS (
                  SELECT 1 FROM approval_intents e WHERE e.approval_id = f.approval_id AND e.version < f.version AND e.event {dialect.In("@known")})
                """;
            var approvals = which.Approvals is null
                ? dialect.Either(
                    postgres: $"""
                    SELECT f.approval_id FROM unnest(@Priorities) AS urgency (priority) CROSS JOIN LATERAL (
                      {first} AND f.priority = urgency.priority AND f.created_at >= @Outbox ORDER BY f.created_at LIMIT @Limit) f
                    ORDER BY f.priority DESC, f.created_at LIMIT @Limit
                    """,
                    sqlite: $"SELECT approval_id FROM ({first} ORDER BY f.priority DESC, f.created_at LIMIT @Limit)")
                : $"SELECT f.approval_id FROM ({first} ORDER BY f.priority DESC, f.created_at LIMIT @Limit) f";
            var restored = new RestoredApprovals();
            var messages = await connection.QueryAsync(
                $"""
                SELECT i.approval_id, i.version, i.event, i.priority, i.channels, i.recipients, i.created_at, now() AS now, r.request, r.state, NULL AS comments, NULL AS remarks,
                  CASE WHEN i.event = 'commented' THEN (
                    SELECT l.payload FROM approval_audit_log l WHERE l.approval_id = i.approval_id AND l.version = i.version) END AS payload
                FROM approval_intents i JOIN approval_requests r ON r.id = i.approval_id
                WHERE i.approval_id {dialect.InQuery(approvals)}
                ORDER BY i.approval_id, i.version
                """,
                new { ids = which.Approvals?.ToArray(), shards = which.Shards.ToArray(), which.Limit, known = KnownEvents, Priorities, starts.Current.Outbox },
                row => EnumNames.Find<NotificationKind>(row.GetString("event")) is not { } kind || restored.Of(row) is not { } approval ? null : new OutboxMessage
                {
                    ApprovalId = approval.Id,
                    Version = row.GetInt32("version"),
                    Event = kind,
                    Priority = (Priority)row.GetInt32("priority"),
                    Channels = row.Texts("channels"),
                    Recipients = row.Texts("recipients"),
                    Approval = approval,
                    CreatedAt = row.Time("created_at"),
                    Now = row.Time("now"),
                    CommentBy = row.TextOrNull("payload") is { } payload
                        ? EventCodec.Read(approval.Id, row.GetInt32("version"), row.Time("created_at"), payload).Actor?.Text : null,
                },
                cancellationToken);
            return await WithFactsAsync(connection, [.. messages.OfType<OutboxMessage>()], peopleOf, cancellationToken);
        },
        cancellationToken);

    public Task<IReadOnlySet<Guid>> WriteAsync(IReadOnlyList<DeliveryPlan> plans, CancellationToken cancellationToken) => Pool.TransactionAsync<IReadOnlySet<Guid>>(
        async connection =>
        {
            // The oldest event stands for all events of its approval. If it is gone, another node has already written the deliveries.
            var (ids, messages) = KeysOf(plans.Select(plan => plan.Message).DistinctBy(message => message.ApprovalId));
            var locked = (await connection.QueryAsync(
                $"SELECT approval_id FROM approval_intents WHERE {isGiven} {dialect.Lock("FOR UPDATE SKIP LOCKED")}",
                new { ids, messages }, row => row.GetGuid(0), cancellationToken)).ToHashSet();
            if (locked.Count > 0)
                await WriteAsync(connection, [.. plans.Where(plan => locked.Contains(plan.Message.ApprovalId))], cancellationToken);
            return locked;
        },
        cancellationToken);

    public async Task WriteOutcomesAsync(string owner, IReadOnlyList<DeliveryOutcome> outcomes, CancellationToken cancellationToken)
    {
        var byEffect = outcomes.ToLookup(outcome => outcome.Disables || outcome.IfAllFailed is { Count: > 0 });
        // In small parts, because each row is searched in the list of the results, and because last failures hold locks for several round trips. If a later part
        // fails, a repeat changes nothing for the earlier ones: their leases are gone.
        foreach (var part in byEffect[false].Chunk(200))
            await Pool.WriteAsync(connection => SettleAsync(connection, owner, part, cancellationToken), cancellationToken);
        foreach (var part in byEffect[true].Chunk(20))
            await Pool.TransactionAsync(connection => FailAsync(connection, owner, [.. part], cancellationToken), cancellationToken);
    }

    public Task RescheduleNowAsync(string channel, string destination, CancellationToken cancellationToken) => Pool.ExecuteAsync(
        Change(
            "next_attempt_at = clock_timestamp()",
            "channel = @channel AND destination = @destination AND status = 'pending' AND lease_owner IS NULL AND NOT held AND attempts > schedule_from"),
        new { channel, destination }, cancellationToken);

    public Task<long> BacklogAsync(int limit, CancellationToken cancellationToken) => Pool.QuerySingleOrDefaultAsync(
        """
        SELECT (SELECT count(*) FROM (SELECT 1 FROM approval_intents WHERE priority IN (0, 1, 2, 3) AND created_at >= @Outbox LIMIT @limit) i)
          + (SELECT count(*) FROM (
              SELECT 1 FROM approval_notifications WHERE status = 'pending' AND priority >= 0 AND next_attempt_at >= @Deliveries AND next_attempt_at <= now() LIMIT @limit) d)
        """,
        new { limit, starts.Current.Outbox, starts.Current.Deliveries }, row => row.GetInt64(0), cancellationToken);

    /// <summary>The condition that selects the work for the approvals in <c>@ids</c> or in <c>@shards</c>.</summary>
    protected string IsIn(string table, WorkQuery which) => which.Approvals is null ? IsHosted(table) : $"{table}.approval_id {dialect.In("@ids")}";

    /// <summary>SQLite has one process, which hosts all shards.</summary>
    private string IsHosted(string table) => dialect.Either($"{table}.shard = ANY (@shards)", "true");

    protected static string[] TextsOf(IEnumerable<DestinationKey> keys) => [.. keys.Select(key => $"{key.Channel} {key.Destination}")];

    /// <summary>Leases these deliveries. The transaction must have locked them.</summary>
    protected async Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(
        DbConnection connection, IReadOnlyCollection<Guid> ids, LeaseTerms terms, CancellationToken cancellationToken) =>
        ids.Count == 0 ? [] : await ReadLeasedAsync(
            connection,
            $"""
            UPDATE approval_notifications SET lease_owner = @Owner, lease_until = clock_timestamp() + @Lease, next_attempt_at = clock_timestamp() + @Lease
            WHERE id {dialect.In("@ids")};
            SELECT {LeasedColumns} FROM approval_notifications n JOIN approval_requests r ON r.id = n.approval_id WHERE n.id {dialect.In("@ids")}
            """,
            new { ids = ids.ToArray(), terms.Owner, terms.Lease }, cancellationToken);

    protected static async Task<IReadOnlyList<LeasedDelivery>> ReadLeasedAsync(DbConnection connection, string sql, object values, CancellationToken cancellationToken)
    {
        var restored = new RestoredApprovals();
        var leased = await connection.QueryAsync(
            sql, values,
            row => EnumNames.Find<NotificationKind>(row.GetString("event")) is not { } kind || restored.Of(row) is not { } approval ? null : new LeasedDelivery
            {
                Id = row.GetGuid("id"),
                ApprovalId = approval.Id,
                Version = row.GetInt32("version"),
                Event = kind,
                Recipient = row.GetString("recipient"),
                Channel = row.GetString("channel"),
                Destination = row.GetString("destination"),
                Template = row.GetString("template"),
                Priority = (Priority)row.GetInt32("priority"),
                Attempts = row.GetInt32("attempts"),
                IsVoteRequest = row.GetBoolean("asks"),
                UpdateOnly = row.GetBoolean("update_only"),
                IsHeld = row.GetBoolean("held"),
                Digest = row.IsDBNull("digest_id") ? null : row.GetGuid("digest_id"),
                Note = row.TextOrNull("note"),
                Reference = row.TextOrNull("remote_reference"),
                DisabledBecause = row.TextOrNull("disabled_reason"),
                Fallbacks = row.Texts("fallbacks"),
                CreatedAt = row.Time("created_at"),
                DatabaseTime = row.Time("now"),
                Approval = approval,
                AttemptsBefore = row.GetInt32("schedule_from"),
                DisabledAddress = row.TextOrNull("disabled_address"),
            },
            cancellationToken);
        return [.. leased.OfType<LeasedDelivery>()
            .OrderByDescending(delivery => delivery.Priority).ThenBy(delivery => delivery.CreatedAt).ThenBy(delivery => delivery.Version)];
    }

    private async Task<IReadOnlyList<OutboxMessage>> WithFactsAsync(
        DbConnection connection, List<OutboxMessage> messages, Func<IEnumerable<string>, IEnumerable<string>> peopleOf, CancellationToken cancellationToken)
    {
        if (messages.Count == 0)
            return messages;
        var recipients = messages.SelectMany(message => message.Recipients).Distinct(StringComparer.Ordinal).ToList();
        var facts = await connection.QueryAsync(
            $"""
            SELECT principal, preferences FROM user_preferences WHERE principal {dialect.In("@people")}
            UNION ALL
            SELECT item.value, NULL FROM {dialect.Items("@groups")} WHERE EXISTS (SELECT 1 FROM known_people p WHERE {dialect.Contains("p.groups", "item.value")})
              OR EXISTS (
                SELECT 1 FROM directory_groups g JOIN directory_members m ON m.group_id = g.id AND m.removed_at IS NULL
                WHERE g.name = item.value OR g.external_id = substr(item.value, 7))
            """,
            new { people = peopleOf(recipients).ToArray(), groups = recipients.Where(recipient => recipient.StartsWith("group:", StringComparison.Ordinal)).ToArray() },
            row => (Name: row.GetString(0), Preferences: row.TextOrNull(1)), cancellationToken);
        var named = await connection.QueryAsync(
            $"""
            SELECT n.name, n.since, n.until, (
              SELECT a.name FROM person_names a WHERE a.person_id = n.person_id AND a.until IS NULL AND a.name LIKE '%@%' ORDER BY a.since DESC, a.name LIMIT 1)
            FROM person_names n WHERE n.name {dialect.In("@people")}
            """,
            new { people = peopleOf(recipients).ToArray() },
            // Nobody has a name that has ended, so no approval is new enough.
            row => (Name: row.GetString(0), Owner: new RecipientName(row.IsDBNull(2) ? row.Time(1) : DateTimeOffset.MaxValue, row.TextOrNull(3))), cancellationToken);
        var names = named.GroupBy(row => row.Name, StringComparer.Ordinal).ToDictionary(rows => rows.Key, rows => rows.MinBy(row => row.Owner.Since == DateTimeOffset.MaxValue).Owner, StringComparer.Ordinal);
        var changes = messages.Where(message => NotificationRelevance.ChangesEarlierMessages(message.Event))
            .GroupBy(message => message.ApprovalId).ToDictionary(approval => approval.Key, approval => approval.Max(message => message.Version));
        // A message that was sent is still there if an operator asked to send it again and that has failed or was not necessary.
        var earlier = changes.Count == 0 ? [] : await connection.QueryAsync(
            $"""
            SELECT approval_id, id, event, recipient, channel, destination,
              CASE WHEN status IN ('failed', 'dropped') AND remote_reference IS NOT NULL THEN 'sent' ELSE status END
                AS status, asks, lease_owner IS NOT NULL AND lease_until > now() AS is_leased, update_only
            FROM approval_notifications WHERE approval_id {dialect.In("@changed")} ORDER BY approval_id, version, id
            """,
            new { changed = changes.Keys.ToArray() },
            row => (Approval: row.GetGuid("approval_id"), Delivery: EnumNames.Find<NotificationKind>(row.GetString("event")) is not { } kind ? null : new EarlierDelivery
            {
                Id = row.GetGuid("id"),
                Event = kind,
                Recipient = row.GetString("recipient"),
                Channel = row.GetString("channel"),
                Destination = row.GetString("destination"),
                Status = Enum.Parse<DeliveryStatus>(row.GetString("status"), ignoreCase: true),
                IsVoteRequest = row.GetBoolean("asks"),
                IsLeased = row.GetBoolean("is_leased"),
                IsUpdate = row.GetBoolean("update_only"),
            }),
            cancellationToken);
        var preferences = facts.Where(fact => fact.Preferences is not null)
            .ToDictionary(fact => fact.Name, fact => PreferencesText.Read(fact.Preferences!), StringComparer.Ordinal);
        var groups = facts.Where(fact => fact.Preferences is null).Select(fact => fact.Name).ToHashSet(StringComparer.Ordinal);
        var byApproval = earlier.ToLookup(found => found.Approval, found => found.Delivery);
        return [.. messages.Select(message => message with
        {
            Preferences = preferences,
            Names = names,
            KnownGroups = groups,
            Earlier = changes.GetValueOrDefault(message.ApprovalId) == message.Version ? [.. byApproval[message.ApprovalId].OfType<EarlierDelivery>()] : [],
        })];
    }

    private Task<int> WriteAsync(DbConnection connection, IReadOnlyList<DeliveryPlan> plans, CancellationToken cancellationToken)
    {
        var rows = plans.SelectMany(plan => plan.Deliveries.Select(
            made => new NewDeliveryRow(made, plan.Message.ApprovalId, plan.Message.Version, plan.Message.Priority, plan.Message.CreatedAt))).ToList();
        var (obsolete, resolved) = (plans.SelectMany(plan => plan.Obsolete).ToArray(), plans.SelectMany(plan => plan.Resolved).ToArray());
        var replaced = plans.SelectMany(plan => plan.Replaced).ToArray();
        // An empty list gets no statement, because it contradicts every condition. A contradiction implies the predicate of every partial index, so
        // PostgreSQL would read a whole partial index to find nothing.
        var statements = new[]
        {
            rows.Count == 0 ? null : insert,
            obsolete.Length == 0 ? null : Change(
                "status = 'dropped', last_error = 'The approval is decided.', next_attempt_at = NULL",
                $"id {dialect.In("@obsolete")} AND status = 'pending' AND (lease_until IS NULL OR lease_until <= now())"),
            resolved.Length == 0 ? null : Change("resolved_at = now()", $"id {dialect.In("@resolved")} AND resolved_at IS NULL"),
            replaced.Length == 0 ? null : "DELETE FROM approval_notifications WHERE id " + dialect.InQuery(
                $"""
                SELECT id FROM approval_notifications WHERE id {dialect.In("@replaced")} AND (lease_until IS NULL OR lease_until <= now())
                ORDER BY id {dialect.Lock("FOR UPDATE")}
                """),
            $"DELETE FROM approval_intents WHERE {isGiven}",
        };
        var (ids, messages) = KeysOf(plans.Select(plan => plan.Message));
        return connection.ExecuteAsync(
            string.Join(";\n", statements.OfType<string>()),
            new { rows = RowsParameter.Of(rows), sentAtOnce = DeliveryJson.SentAtOnce(plans[0].Message.Now), obsolete, resolved, replaced, ids, messages }, cancellationToken);
    }

    /// <summary>Changes nothing for a delivery whose lease was lost.</summary>
    private Task<int> SettleAsync(
        DbConnection connection, string owner, IEnumerable<DeliveryOutcome> outcomes, CancellationToken cancellationToken) => connection.ExecuteAsync(
        Change(
            $"""
            status = result.status, attempts = n.attempts + CASE WHEN result.attempt IS NULL THEN 0 ELSE 1 END,
              history = CASE WHEN result.attempt IS NULL THEN n.history ELSE {dialect.Either(
                  "coalesce(n.history, '[]') || result.attempt", "json_insert(coalesce(n.history, '[]'), '$[#]', json(result.attempt))")} END,
              last_error = CASE WHEN result.status = 'sent' THEN NULL ELSE coalesce(result.error, n.last_error) END,
              remote_reference = coalesce(result.reference, n.remote_reference),
              sent_at = CASE WHEN result.status = 'sent' THEN clock_timestamp() ELSE n.sent_at END,
              next_attempt_at = CASE WHEN result.status = 'pending' THEN clock_timestamp() + result.after_ms {dialect.Either("* interval '1 millisecond'", "")} END,
              held = result.held, lease_owner = NULL, lease_until = NULL
            """,
            $"id {dialect.In("@ids")} AND lease_owner = @owner",
            $"JOIN {dialect.Rows("@results", "result", "id uuid, status text, attempt jsonb, error text, reference text, after_ms bigint, held boolean")} ON result.id = locked.id"),
        new
        {
            owner,
            ids = outcomes.Select(outcome => outcome.Delivery.Id).ToArray(),
            results = RowsParameter.Of(outcomes.Select(outcome => new
            {
                outcome.Delivery.Id,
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
                await connection.ExecuteAsync(insert, new { rows = RowsParameter.Of(made), sentAtOnce = DeliveryJson.SentAtOnce(now) }, cancellationToken);
            }
        }

        return true;
    }

    /// <summary>The statement that changes the deliveries <c>n</c>. <paramref name="join"/> can add a table to those that were <c>locked</c>.</summary>
    private string Change(string changes, string condition, string join = "") => $"""
        UPDATE approval_notifications AS n SET {changes}
        FROM (SELECT id FROM approval_notifications WHERE {condition} ORDER BY id {dialect.Lock("FOR NO KEY UPDATE")}) locked {join}
        WHERE n.id = locked.id
        """;

    private static (Guid[] Ids, string[] Messages) KeysOf(IEnumerable<OutboxMessage> messages) =>
        ([.. messages.Select(message => message.ApprovalId)], [.. messages.Select(message => $"{message.ApprovalId} {message.Version}")]);

    /// <summary>Restores each approval once, because several rows have its state. Returns null for what this version does not understand.</summary>
    private sealed class RestoredApprovals
    {
        private readonly Dictionary<Guid, Approval?> approvals = [];

        public Approval? Of(DbDataReader row)
        {
            var id = row.GetGuid("approval_id");
            return approvals.TryGetValue(id, out var known) ? known : approvals[id] = StateRow.TryRestore(
                id, row.GetString("request"), row.GetString("state"), row.TextOrNull("comments"), row.TextOrNull("remarks"));
        }
    }
}

/// <summary>The row of a new delivery, for <see cref="SqlDialect.Rows"/>.</summary>
internal sealed class NewDeliveryRow(NewDelivery delivery, Guid approvalId, int version, Priority priority, DateTimeOffset createdAt)
{
    public const string Columns = """
        id uuid, approval_id uuid, version integer, event text, priority smallint, created_at timestamptz, shard smallint, recipient text, channel text,
        destination text, template text, status text, asks boolean, update_only boolean, last_error text, note text, fallbacks text[], not_before timestamptz
        """;

    public Guid Id => delivery.Id;

    public Guid ApprovalId => approvalId;

    public int Version => version;

    public string Event => EnumNames.Of(delivery.Event);

    public int Priority => (int)(delivery is { UpdateOnly: true, Template: not MessageTemplates.Decided } ? IDeliveryQueue.UpdatePriority : priority);

    public DateTimeOffset CreatedAt => createdAt;

    public int Shard => Application.Cluster.Shard.Of(approvalId);

    public string Recipient => delivery.Recipient;

    public string Channel => delivery.Channel;

    public string Destination => delivery.Destination;

    public string Template => delivery.Template;

    public string Status => EnumNames.Of(delivery.Status);

    public bool Asks => delivery.IsVoteRequest;

    public bool UpdateOnly => delivery.UpdateOnly;

    public string? LastError => delivery.Error;

    public string? Note => delivery.Note;

    public IReadOnlyList<string> Fallbacks => delivery.Fallbacks ?? [];

    public DateTimeOffset? NotBefore => delivery.NotBefore;
}
