using Approvals.Application.Reading;
using Approvals.Domain;

namespace Approvals.Storage.Reading;

internal sealed class SupersededRequests(SqlDatabase database) : ISupersededRequests
{
    private readonly string sql = Sql(database.Dialect);

    public Task<IReadOnlyList<SupersededRequest>> FindAsync(Approval approval, CancellationToken cancellationToken) => database.Background.QueryAsync(
        sql,
        new
        {
            approval.Id,
            approval.CreatedAt,
            requester = approval.Request.Requester.Text,
            concurrency = approval.Request.Concurrency,
            workflowId = approval.Request.WorkflowId ?? "",
            policy = approval.Request.Policy?.Name ?? "",
        },
        row => new SupersededRequest(row.GetGuid(0), row.GetGuid(1)), cancellationToken);

    /// <summary>The concurrency is written as in the index <c>approval_requests_concurrency</c>, because a database finds an index only by the same expression.</summary>
    internal static string Sql(SqlDialect dialect)
    {
        var same = dialect.Either(
            """
            r.requester = @requester AND r.request LIKE '%"concurrency":%' AND (replace(r.request, '\u0000', '\ufffd')::json ->> 'concurrency') COLLATE "C" = @concurrency
              AND coalesce(r.workflow_id, '') = @workflowId AND coalesce(replace(r.request, '\u0000', '\ufffd')::json #>> '{policy,name}', '') = @policy
            """,
            """
            r.requester = @requester AND json_extract(r.request, '$.concurrency') IS NOT NULL AND json_extract(r.request, '$.concurrency') = @concurrency
              AND coalesce(r.workflow_id, '') = @workflowId AND coalesce(json_extract(r.request, '$.policy.name'), '') = @policy
            """);
        var status = dialect.Either("r.status COLLATE \"C\"", "r.status");
        return $"""
            SELECT id, newer FROM (
              SELECT r.id, @Id AS newer FROM approval_requests r
              WHERE {same} AND {status} = 'pending' AND (r.created_at, r.id) < (@CreatedAt, @Id)
              ORDER BY r.created_at, r.id LIMIT {ISupersededRequests.Limit}) older
            UNION ALL
            SELECT id, newer FROM (
              SELECT @Id AS id, r.id AS newer FROM approval_requests r
              WHERE {same} AND {status} IN ('pending', 'approved', 'rejected', 'cancelled') AND (r.created_at, r.id) > (@CreatedAt, @Id)
                AND NOT (r.status = 'rejected' AND r.cause = 'auto')
              ORDER BY r.created_at DESC, r.id DESC LIMIT 1) newest
            """;
    }
}
