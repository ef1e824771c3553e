using Approvals.Application.Reading;
using Approvals.Domain.Requests;
using Approvals.Facts.Notices;

namespace Approvals.Storage.Reading;

/// <summary>Selects the latest approvals and rejections of the same context or SQL, however old they are.</summary>
internal static class SameContentSql
{
    /// <summary>The value of <c>@filesKey</c>. It is empty, and matches nothing, unless the command runs SQL.</summary>
    public static string FilesKeyOf(ApprovalRequest request) => RunIdentity.RunsSql(request) ? RequestColumns.FilesKeyOf(request)! : "";

    /// <summary>A query for IDs. It uses <c>@contextKey</c>, <c>@filesKey</c>, <c>@requester</c> and <c>@workflowId</c>.</summary>
    public static string Candidates(SqlDialect dialect)
    {
        var status = dialect.Either("r.status COLLATE \"C\"", "r.status");
        return $"{Decisions("r.context_key = @contextKey")} UNION {Decisions("r.files_key = @filesKey")}";

        string Decisions(string condition) =>
            $"{Latest($"{condition} AND {status} = 'approved'")} UNION {Latest($"{condition} AND {status} = 'rejected'")}";
    }

    private static string Latest(string condition) => $"""
        SELECT id FROM (
          SELECT id FROM (
            SELECT r.id, r.requester, r.workflow_id, r.status, r.cause, r.decided_at FROM approval_requests r
            WHERE {AutomaticSql.WasAsked} AND {condition} ORDER BY r.decided_at DESC LIMIT {IRelatedRequests.SearchDepth}) same
          WHERE (requester = @requester OR workflow_id = @workflowId) AND (status = 'approved' OR cause IN ('votes', 'override'))
          ORDER BY decided_at DESC LIMIT 5) latest
        """;
}
