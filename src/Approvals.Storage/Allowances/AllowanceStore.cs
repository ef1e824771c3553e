using System.Data.Common;
using Approvals.Application.Allowances;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Allowances;

internal sealed class AllowanceStore(SqlDatabase database) : IAllowances
{
    internal const string OfPolicySql = $"{UnexpiredSql} AND r.policy_name = @policy ORDER BY a.approval_id";

    private const string Columns = $"r.id, r.request, r.state, {RestoreSql.AfterApproval}";

    /// <summary>CROSS JOIN makes SQLite start with the few allowances, instead of scanning the requests.</summary>
    private const string UnexpiredSql = $"""
        SELECT {Columns} FROM approval_allowances a CROSS JOIN approval_requests r
        WHERE r.id = a.approval_id AND a.until > clock_timestamp()
        """;

    /// <summary>Those before the last one were granted by who started the request, or end meanwhile.</summary>
    private const int MostCovering = 20;

    /// <summary>For a list that a person reads.</summary>
    private const int MostListed = 200;

    /// <summary>Each is ended by a command of its own.</summary>
    private const int MostAtOnce = 50;

    /// <summary>The covered call of a pending request is not stored, so each candidate must be read while the voter waits.</summary>
    private const int MostWaiting = 1_000;

    public Task<IReadOnlyList<Approval.Decided>> CoveringAsync(string call, string? key, CancellationToken cancellationToken) => ReadAsync(
        $"""
        SELECT {Columns}
        FROM (
          SELECT a.approval_id, a.until, a.uses_left,
            (SELECT l.version FROM approval_audit_log l WHERE l.approval_id = a.approval_id AND l.idempotency_key = @key LIMIT 1) IS NOT NULL AS is_used
          FROM approval_allowances a WHERE a.call = @call AND a.until > clock_timestamp()) a
        JOIN approval_requests r ON r.id = a.approval_id
        WHERE a.uses_left > 0 OR a.is_used
        ORDER BY a.is_used DESC, a.until, a.approval_id LIMIT {MostCovering}
        """,
        new { call, key }, cancellationToken);

    public Task<IReadOnlyList<Approval.Decided>> OfAsync(Principal person, CancellationToken cancellationToken) => ReadAsync(
        $"""
        {UnexpiredSql}
          AND (r.requester = @Text OR (SELECT v.verdict FROM approval_votes v WHERE v.principal = @Text AND v.approval_id = a.approval_id) = 'approve')
        ORDER BY a.until, a.approval_id LIMIT {MostListed}
        """,
        person, cancellationToken);

    public async Task<IReadOnlyList<Guid>> WaitingAsync(Approval.Decided granting, CancellationToken cancellationToken)
    {
        var candidates = await database.Lists.QueryAsync(
            $"""
            SELECT r.id, r.request, r.state FROM approval_requests r
            WHERE r.requester = @requester AND r.status = 'pending' AND coalesce(r.workflow_id, '') = @workflowId
              AND {RestoreSql.AfterCreation} IS NULL
              AND (SELECT {RestoreSql.AfterApproval} FROM approval_requests r WHERE r.id = @Id) IS NULL
            ORDER BY r.created_at, r.id LIMIT {MostWaiting}
            """,
            new { granting.Id, requester = granting.Request.Requester.Text, workflowId = granting.Request.WorkflowId ?? "" },
            row => (Id: row.GetGuid(0), Call: StateRow.TryRestore(row.GetGuid(0), row.GetString(1), row.GetString(2)) is { } waiting ? CoveredCall.Of(waiting.Request) : null),
            cancellationToken);
        return [.. candidates.Where(candidate => candidate.Call is not null && candidate.Call == granting.Allowance?.Call).Select(candidate => candidate.Id)];
    }

    public async Task<IReadOnlyList<Guid>> OpenAsync(CancellationToken cancellationToken) => await database.Background.QueryAsync(
        "SELECT approval_id FROM approval_allowances WHERE until > clock_timestamp() AND uses_left > 0", null, row => row.GetGuid(0), cancellationToken);

    public Task<IReadOnlyList<Approval.Decided>> RestoredAsync(CancellationToken cancellationToken) => ReadAsync(
        $"{UnexpiredSql} AND {RestoreSql.AfterApproval} IS NOT NULL LIMIT {MostAtOnce}", new { }, cancellationToken);

    public async Task<IReadOnlyList<Approval.Decided>> OutdatedAsync(string policy, int version, CancellationToken cancellationToken) =>
        await database.Requests.ReadAsync(
            async connection => await connection.StreamAsync(OfPolicySql, new { policy }, StateOf, cancellationToken)
                .OfType<Approval.Decided>()
                .Where(approval => approval.Allowance is not null && approval.Request.Policy?.Version != version)
                .Take(MostAtOnce)
                .ToListAsync(cancellationToken),
            cancellationToken);

    private async Task<IReadOnlyList<Approval.Decided>> ReadAsync(string sql, object values, CancellationToken cancellationToken) =>
        [.. (await database.Requests.QueryAsync(sql, values, StateOf, cancellationToken))
            .OfType<Approval.Decided>().Where(approval => approval.Allowance is not null)];

    private static Approval? StateOf(DbDataReader row) =>
        StateRow.TryRestore(row.GetGuid(0), row.GetString(1), row.GetString(2)) is { } state ? RestoreSql.WithRestore(state, row, 3) : null;
}
