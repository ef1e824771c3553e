using Approvals.Application.PersonalData;
using Approvals.Application.Reading;

namespace Approvals.Storage.PersonalData;

internal sealed class ExpiredApprovalFinder(SqlDatabase database, TimeProvider clock) : IExpiredApprovals
{
    private const int BatchSize = 200;

    /// <summary>An approval whose deliveries still have texts was erased by a node that ended in the middle.</summary>
    private readonly string isIncomplete = $"""
        NOT EXISTS (SELECT 1 FROM approval_audit_log l WHERE l.approval_id = near.id AND l.type = 'erased')
          OR EXISTS (
            SELECT 1 FROM approval_notifications n
            WHERE n.approval_id = near.id AND (n.note IS NOT NULL OR n.last_error IS NOT NULL OR {database.Dialect.Either(
                postgres: "n.history @? '$[*].error ? (@ != null)'",
                sqlite: "EXISTS (SELECT 1 FROM json_each(n.history) attempt WHERE attempt.value ->> 'error' IS NOT NULL)")}))
        """;

    public async Task<ExpiredApprovals> FindAsync(ApprovalRetentionRule rule, PageKey? after, CancellationToken cancellationToken)
    {
        // An erasure cannot be undone, so both clocks must agree that the approval is old enough: that of the database and that of this node.
        var latest = clock.GetUtcNow() - rule.Age;
        var rows = await database.Background.QueryAsync(
            $"""
            WITH near AS MATERIALIZED (
              SELECT r.id, r.decided_at, ({ConditionOf(rule)}) AS is_covered
              FROM approval_requests r
              WHERE r.decided_at < now() - @Age AND r.decided_at < @latest AND (r.decided_at, r.id) > (@time, @id)
              ORDER BY r.decided_at, r.id
              LIMIT {BatchSize})
            SELECT near.id, near.decided_at, near.is_covered AND ({isIncomplete}) FROM near ORDER BY near.decided_at, near.id
            """,
            new { rule.Age, latest, time = after?.Time ?? DateTimeOffset.MinValue, id = after?.Id ?? Guid.Empty },
            row => (Id: row.GetGuid(0), DecidedAt: row.Time(1), IsExpired: row.GetBoolean(2)), cancellationToken);
        return new ExpiredApprovals(
            [.. rows.Where(row => row.IsExpired).Select(row => row.Id)],
            rows.Count == 0 ? null : new PageKey(rows[^1].DecidedAt, null, rows[^1].Id));
    }

    public Task<PageKey?> LoadProgressAsync(ApprovalRetentionRule rule, CancellationToken cancellationToken) =>
        database.Background.QuerySingleOrDefaultAsync(
            "SELECT decided_at, approval_id FROM retention_progress WHERE name = @name",
            new { name = NameOf(rule) }, row => new PageKey(row.Time(0), null, row.GetGuid(1)), cancellationToken);

    public Task SaveProgressAsync(ApprovalRetentionRule rule, PageKey progress, CancellationToken cancellationToken) =>
        database.Background.ExecuteAsync(
            """
            INSERT INTO retention_progress (name, decided_at, approval_id) VALUES (@name, @time, @id)
            ON CONFLICT (name) DO UPDATE SET decided_at = excluded.decided_at, approval_id = excluded.approval_id
            """,
            new { name = NameOf(rule), time = progress.Time.GetValueOrDefault(), id = progress.Id }, cancellationToken);

    /// <summary>A saved position is valid only for the same set of approvals, so each condition has its own name.</summary>
    private static string NameOf(ApprovalRetentionRule rule) => rule.ExcludesAutomatic ? "ApprovedExceptAutomatic" : rule.Ending.ToString();

    private static string ConditionOf(ApprovalRetentionRule rule) => rule.Ending switch
    {
        DecidedAs.Approved when rule.ExcludesAutomatic => $"r.status = 'approved' AND NOT {AutomaticSql.IsAutomatic}",
        DecidedAs.Approved => "r.status = 'approved'",
        DecidedAs.Rejected => "r.status = 'rejected' AND r.cause <> 'timeout'",
        DecidedAs.TimedOut => "r.status = 'rejected' AND r.cause = 'timeout'",
        DecidedAs.Cancelled => "r.status = 'cancelled'",
        DecidedAs.Automatic => AutomaticSql.IsAutomatic,
        _ => throw new ArgumentOutOfRangeException(nameof(rule)),
    };
}
