using System.Data.Common;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Starting;
using Approvals.Facts;
using Approvals.Facts.Notices;
using Approvals.Storage.Keys;
using Approvals.Storage.People;

namespace Approvals.Storage.Reading;

internal sealed class RelatedRequests(SqlDatabase database) : IRelatedRequests
{
    private const string Columns = "r.id, r.status, r.cause, r.title, r.decided_at, r.requester";
    private const string InWorkflow = "FROM approval_requests r WHERE r.workflow_id = @workflowId";

    private readonly string sql = Sql(database.Dialect);
    private readonly string betweenSql = BetweenSql(database.Dialect);

    public async Task<IReadOnlyList<Approval>> FindAsync(Approval approval, CancellationToken cancellationToken)
    {
        var request = approval.Request;
        var values = new
        {
            approval.Id,
            request.Title,
            requester = request.Requester.Text,
            workflowId = request.WorkflowId ?? "",
            jobId = request.JobId ?? "",
            hash = $"%{request.ContextHash}%",
            content = SameContentSql.ContentOf(request),
            anyTitle = RunIdentity.HasCommand(request) || ManualRequests.HasAmount(request),
            groupKey = GroupKey.Of(request) ?? "",
            policy = request.Policy?.Name ?? "",
            previous = Guid.TryParse(request.Tags.GetValueOrDefault(RequestNotices.PreviousTag), out var named) ? named : approval.Id,
            namesPrevious = $"%{named}%",
        };
        var found = await database.Lists.QueryAsync(sql, values, Read, cancellationToken);
        var related = found.OfType<Approval>().ToList();
        if (related.Where(other => RequestSequence.Follows(approval, other)).MaxBy(other => other.Id) is not { } changed)
            return related;

        // The database cannot compare tools, so the requests in between are compared here.
        var range = new { approval.Id, values.requester, values.workflowId, values.policy, after = changed.Id };
        var between = await database.Lists.QueryAsync(betweenSql, range, Read, cancellationToken);
        var answers = between.OfType<Approval>().Where(other => RequestSequence.Answers(other, changed));
        var firstOfEachKind = answers.DistinctBy(answer => RequestSequence.RunSameProgram(answer, changed));
        return [.. related.UnionBy(firstOfEachKind, other => other.Id)];
    }

    public async Task<Approval.Decided?> FindPredecessorAsync(Approval approval, CancellationToken cancellationToken) =>
        await database.Lists.QuerySingleOrDefaultAsync(
            $"""
            SELECT r.id, r.request, r.state, r.remarks, {CollectedDecisions.TimeSql}
            FROM approval_requests r WHERE r.id = ({CollectedDecisions.PredecessorSql})
            """,
            new { approval.Id }, Read, cancellationToken) as Approval.Decided;

    public async Task<bool> HasStarterLeftAsync(Approval approval, CancellationToken cancellationToken) =>
        approval.Request.StartedBy is { } starter && await database.Lists.QuerySingleOrDefaultAsync(
            $"SELECT left_at IS NOT NULL FROM people WHERE id = {PersonRows.HolderOf("@Text")}",
            new { starter.Text }, row => row.GetBoolean(0), cancellationToken);

    public Task<DateTimeOffset?> FindRestoreAsync(Approval approval, CancellationToken cancellationToken) =>
        database.Requests.QuerySingleOrDefaultAsync(
            $"SELECT {RestoreSql.AfterCreation} FROM (SELECT @Id AS id) r",
            new { approval.Id }, row => row.TimeOrNull(0), cancellationToken);

    /// <summary>Every subquery reads a bounded range of one index.</summary>
    internal static string Sql(SqlDialect dialect)
    {
        var limit = $"LIMIT {IRelatedRequests.SearchDepth}";
        var approvedInJob = $"SELECT r.id {InWorkflow} AND r.status = 'approved' AND {RequestSql.JobOf(dialect)} = @jobId";
        var candidates = $"""
            SELECT id FROM (
              SELECT id FROM recent n WHERE status = 'rejected' AND cause IN ('votes', 'override')
                AND (title = @Title OR (SELECT r.request LIKE @hash FROM approval_requests r WHERE r.id = n.id))
              ORDER BY decided_at DESC LIMIT 3) rejected
            UNION SELECT id FROM (
              SELECT id FROM recent n WHERE status = 'rejected' AND requester = @requester AND id < @Id
                AND (SELECT r.state LIKE '%changesRequested%' FROM approval_requests r WHERE r.id = n.id)
              ORDER BY decided_at DESC LIMIT 10) changes_requested
            UNION SELECT id FROM (
              SELECT id FROM recent WHERE status = 'approved' AND title = @Title ORDER BY decided_at DESC LIMIT 1) approved
            UNION SELECT id FROM (
              SELECT id FROM recent n WHERE status = 'approved' AND title = @Title AND @groupKey <> ''
                AND (SELECT r.group_key FROM approval_requests r WHERE r.id = n.id) = @groupKey
              ORDER BY decided_at DESC LIMIT 1) approved_in_group
            UNION SELECT id FROM (
              SELECT id FROM recent n WHERE status = 'approved' AND (title = @Title OR @anyTitle)
                AND (SELECT r.request LIKE @hash FROM approval_requests r WHERE r.id = n.id)
              ORDER BY decided_at DESC LIMIT 3) repeated
            UNION SELECT id FROM (
              SELECT id FROM newest n WHERE status = 'pending' AND requester = @requester
                AND (SELECT {RequestSql.JobOf(dialect)} FROM approval_requests r WHERE r.id = n.id) = @jobId
              ORDER BY id DESC LIMIT 2) waiting
            UNION SELECT id FROM ({approvedInJob} AND r.id > @Id ORDER BY r.id DESC LIMIT 2) released
            UNION SELECT id FROM ({approvedInJob} AND r.id < @Id ORDER BY r.id DESC LIMIT 1) earlier
            UNION SELECT id FROM (
              SELECT id FROM (
                SELECT r.id, r.request FROM approval_requests r WHERE @anyTitle AND r.requester = @requester AND r.status = 'pending'
                ORDER BY r.deadline DESC, r.id DESC {limit}) n
              WHERE n.request LIKE @hash ORDER BY id LIMIT 2) duplicates
            UNION SELECT id FROM (
              SELECT id FROM recent n WHERE @previous <> @Id AND status = 'approved' AND requester = @requester
                AND (SELECT r.request LIKE @namesPrevious FROM approval_requests r WHERE r.id = n.id)
              ORDER BY decided_at DESC LIMIT 2) resent
            UNION SELECT id FROM (
              SELECT id FROM (
                SELECT r.id, r.request FROM approval_requests r WHERE @previous <> @Id AND r.requester = @requester AND r.status = 'pending'
                ORDER BY r.deadline DESC, r.id DESC {limit}) n
              WHERE n.request LIKE @namesPrevious ORDER BY id LIMIT 2) resent_pending
            UNION {SameContentSql.Candidates(dialect)}
            UNION SELECT id FROM approval_requests WHERE id = @previous
            """;
        return SelectSql(dialect, candidates);
    }

    /// <summary>The requester's recent requests between <c>@after</c> and <c>@Id</c>.</summary>
    private static string BetweenSql(SqlDialect dialect) => SelectSql(dialect, $"""
        SELECT id FROM (
          SELECT id FROM recent WHERE requester = @requester AND id > @after AND id < @Id
          ORDER BY id LIMIT {IRelatedRequests.SearchDepth}) later
        """);

    /// <param name="candidates">A query for IDs, which can read <c>newest</c> and <c>recent</c>.</param>
    private static string SelectSql(SqlDialect dialect, string candidates)
    {
        var limit = $"LIMIT {IRelatedRequests.SearchDepth}";
        return $"""
            WITH newest AS (SELECT {Columns} {InWorkflow} AND r.id > @Id ORDER BY r.id DESC {limit}),
            recent AS (
              SELECT * FROM newest
              UNION SELECT * FROM (SELECT {Columns} {InWorkflow} AND r.id < @Id ORDER BY r.id DESC {limit}) older
              UNION SELECT * FROM (
                SELECT {Columns} FROM approval_requests r WHERE r.requester = @requester AND r.decided_at IS NOT NULL
                ORDER BY r.decided_at DESC, r.id DESC {limit}) own
              UNION SELECT * FROM (
                SELECT {Columns} FROM approval_requests r
                WHERE @policy <> '' AND {ApprovalLists.HasPolicy(dialect, "@policy")} AND r.decided_at IS NOT NULL
                ORDER BY r.decided_at DESC, r.id DESC {limit}) governed WHERE requester = @requester)
            SELECT r.id, r.request, r.state, r.remarks, {CollectedDecisions.TimeSql}
            FROM approval_requests r WHERE r.id <> @Id AND r.id {dialect.InQuery(candidates)}
            """;
    }

    private static Approval? Read(DbDataReader row)
    {
        var approval = StateRow.TryRestore(row.GetGuid(0), row.GetString(1), row.GetString(2), null, row.TextOrNull(3));
        return approval is null ? null : CollectedDecisions.WithTime(approval, row, 4);
    }
}
