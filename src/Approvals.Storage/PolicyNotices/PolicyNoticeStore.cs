using Approvals.Application.NamedPolicies;
using Approvals.Application.PolicyNotices;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;

namespace Approvals.Storage.PolicyNotices;

internal sealed class PolicyNoticeStore(SqlDatabase database, INamedPolicyStore policies) : IPolicyNoticeQueue, IInAppPolicyNotices
{
    private readonly SqlDialect dialect = database.Dialect;

    private string Mine => $"n.channel = 'in-app' AND n.recipient {dialect.In("@names")}";

    private string IsRead => $"""
        EXISTS (SELECT 1 FROM policy_notice_reads r WHERE r.principal {dialect.In("@names")} AND r.name = n.name AND r.version = n.version)
        """;

    private string Rows => dialect.Either(
        "json_to_recordset(CAST(@rows AS json)) AS d (id uuid, recipient text, channel text, destination text)",
        dialect.Rows("@rows", "d", "id uuid, recipient text, channel text, destination text"));

    public Task<IReadOnlyList<PolicyChangeId>> FindUnplannedAsync(int limit, CancellationToken cancellationToken) =>
        database.Background.QueryAsync(
            """
            SELECT c.name, c.version FROM policy_changes c
            WHERE c.version > 1 AND NOT EXISTS (SELECT 1 FROM policy_notice_plans p WHERE p.name = c.name AND p.version = c.version)
            ORDER BY c.at, c.version LIMIT @limit
            """,
            new { limit }, row => new PolicyChangeId(row.GetString(0), row.GetInt32(1)), cancellationToken);

    public async Task<PolicyNotice> ReadAsync(PolicyChangeId change, CancellationToken cancellationToken) =>
        NoticeOf(await policies.HistoryAsync(change.Policy, cancellationToken), change);

    public Task PlanAsync(PolicyChangeId change, IReadOnlyList<NoticeDelivery> deliveries, CancellationToken cancellationToken) =>
        database.Deliveries.TransactionAsync(
            async connection =>
            {
                var claimed = await connection.ExecuteAsync(
                    "INSERT INTO policy_notice_plans (name, version) VALUES (@Policy, @Number) ON CONFLICT DO NOTHING",
                    change, cancellationToken);
                if (claimed == 0 || deliveries.Count == 0)
                    return 0;
                return await connection.ExecuteAsync(
                    $"""
                    INSERT INTO policy_notices (id, name, version, recipient, channel, destination, attempts, next_attempt_at, created_at)
                    SELECT d.id, @Policy, @Number, d.recipient, d.channel, d.destination, 0,
                      CASE WHEN d.channel <> 'in-app' THEN now() END, now()
                    FROM {Rows}
                    """,
                    new { change.Policy, change.Number, rows = dialect.Json(deliveries) }, cancellationToken);
            },
            cancellationToken);

    public async Task<NoticeDelivery?> LeaseAsync(TimeSpan lease, CancellationToken cancellationToken)
    {
        // Usually nothing is due, and on SQLite votes would wait for a write.
        var due = await database.Background.QueryAsync(
            "SELECT id FROM policy_notices WHERE next_attempt_at <= now() ORDER BY next_attempt_at LIMIT 10",
            null, row => row.GetGuid(0), cancellationToken);
        foreach (var id in due)
        {
            var leased = await database.Deliveries.WriteAsync(
                """
                UPDATE policy_notices SET attempts = attempts + 1, next_attempt_at = clock_timestamp() + @lease
                WHERE id = @id AND next_attempt_at <= now()
                RETURNING name, version, recipient, channel, destination, attempts
                """,
                new { id, lease },
                row => new NoticeDelivery(id, new(row.GetString(0), row.GetInt32(1)), row.GetString(2), row.GetString(3), row.GetString(4))
                {
                    Attempts = row.GetInt32(5),
                },
                cancellationToken);
            if (leased is [var delivery])
                return delivery;
        }

        return null;
    }

    public Task CompleteAsync(NoticeDelivery delivery, string? failure, TimeSpan? retryAfter, CancellationToken cancellationToken) =>
        database.Deliveries.ExecuteAsync(
            $"""
            UPDATE policy_notices SET last_error = @failure,
              next_attempt_at = {(retryAfter is null ? "NULL" : "clock_timestamp() + @delay")}
            WHERE id = @Id AND attempts = @Attempts
            """,
            new { delivery.Id, delivery.Attempts, failure, delay = retryAfter ?? TimeSpan.Zero }, cancellationToken);

    public Task RemoveOldAsync(TimeSpan age, CancellationToken cancellationToken) => database.Deliveries.ExecuteAsync(
        """
        DELETE FROM policy_notices WHERE next_attempt_at IS NULL AND created_at < now() - @age;
        DELETE FROM policy_notice_reads WHERE (name, version) NOT IN (SELECT name, version FROM policy_notices)
        """,
        new { age }, cancellationToken);

    public async Task<IReadOnlyList<InAppPolicyNotice>> ListAsync(Caller reader, int limit, CancellationToken cancellationToken)
    {
        var rows = await database.Lists.QueryAsync(
            $"""
            SELECT n.name, n.version, {IsRead} AS is_read FROM policy_notices n WHERE {Mine}
            GROUP BY n.name, n.version ORDER BY is_read, max(n.created_at) DESC, n.version DESC LIMIT @limit
            """,
            new { names = NamesOf(reader), limit },
            row => (Change: new PolicyChangeId(row.GetString(0), row.GetInt32(1)), IsRead: row.GetBoolean(2)), cancellationToken);
        var histories = new Dictionary<string, IReadOnlyList<PolicyChange>>(StringComparer.Ordinal);
        foreach (var name in rows.Select(row => row.Change.Policy).Distinct(StringComparer.Ordinal))
            histories[name] = await policies.HistoryAsync(name, cancellationToken);
        return [.. rows.Select(row => new InAppPolicyNotice(row.Change, NoticeOf(histories[row.Change.Policy], row.Change), row.IsRead))];
    }

    public Task<long> CountUnreadAsync(Caller reader, CancellationToken cancellationToken) => database.Lists.QuerySingleOrDefaultAsync(
        $"SELECT count(*) FROM (SELECT DISTINCT n.name, n.version FROM policy_notices n WHERE {Mine} AND NOT {IsRead}) unread",
        new { names = NamesOf(reader) }, row => row.GetInt64(0), cancellationToken);

    public Task MarkReadAsync(Caller reader, PolicyChangeId change, CancellationToken cancellationToken) => database.Requests.ExecuteAsync(
        $"""
        INSERT INTO policy_notice_reads (principal, name, version)
        SELECT @self, n.name, n.version FROM policy_notices n WHERE {Mine} AND n.name = @Policy AND n.version = @Number
        ON CONFLICT DO NOTHING
        """,
        new { names = NamesOf(reader), self = reader.Name.Text, change.Policy, change.Number }, cancellationToken);

    private static string[] NamesOf(Caller reader) => [.. NotificationRecipients.Of(reader)];

    private static PolicyNotice NoticeOf(IReadOnlyList<PolicyChange> history, PolicyChangeId change) => new(
        history.First(made => made.Row.Version == change.Number - 1).ToPolicy(),
        history.First(made => made.Row.Version == change.Number).ToPolicy());
}
