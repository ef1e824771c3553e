using System.Data.Common;
using System.Text.Json;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Starting;
using Approvals.Facts;
using Approvals.Facts.Notices;
using Approvals.Storage.People;
using Approvals.Storage.Starting;

namespace Approvals.Storage.Reading;

internal sealed class RelatedRequests(SqlDatabase database) : IRelatedRequests
{
    private const string Columns = "r.id, r.status, r.cause, r.title, r.decided_at, r.requester";
    private const string InWorkflow = "FROM approval_requests r WHERE r.workflow_id = @workflowId";
    private const string NamesPrevious = $"tags ->> '{RequestNotices.PreviousTag}' = @namesPrevious";
    private const string SelectWhole = $"SELECT r.id, r.request, r.state, r.remarks, {CollectedDecisions.TimeSql} FROM approval_requests r";
    private const int MaxChangeRequests = 10;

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
            contextKey = RequestColumns.ContextKeyOf(request),
            filesKey = SameContentSql.FilesKeyOf(request),
            anyTitle = RunIdentity.HasCommand(request) || ManualRequests.HasAmount(request),
            groupKey = GroupKey.Of(request) ?? "",
            policy = request.Policy?.Name ?? "",
            previous = Guid.TryParse(request.Tags.GetValueOrDefault(RequestNotices.PreviousTag), out var named) ? named : approval.Id,
            namesPrevious = named.ToString(),
        };
        var found = await database.Lists.QueryAsync(sql, values, ReadCandidate, cancellationToken);
        var related = found.Select(candidate => candidate.Whole).OfType<Approval>().ToList();
        var changeRequests = found.Where(candidate => candidate.ChangesRequestedAt is not null)
            .OrderByDescending(candidate => candidate.ChangesRequestedAt)
            .Take(MaxChangeRequests)
            .Select(candidate => candidate.Id);
        related.AddRange(await LoadAsync([.. changeRequests.Except(related.Select(other => other.Id))], cancellationToken));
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
            $"{SelectWhole} WHERE r.id = ({CollectedDecisions.PredecessorSql})",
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
        var approvedInJob = $"SELECT r.id {InWorkflow} AND r.status = 'approved' AND coalesce(r.job_id, '') = @jobId";
        var candidates = $"""
            SELECT id FROM (
              SELECT id FROM recent n WHERE status = 'rejected' AND cause IN ('votes', 'override')
                AND (title = @Title OR (SELECT r.context_key = @contextKey FROM approval_requests r WHERE r.id = n.id))
              ORDER BY decided_at DESC LIMIT 3) rejected
            UNION SELECT id FROM (
              SELECT id FROM recent WHERE status = 'approved' AND title = @Title ORDER BY decided_at DESC LIMIT 1) approved
            UNION SELECT id FROM (
              SELECT id FROM recent n WHERE status = 'approved' AND title = @Title AND @groupKey <> ''
                AND (SELECT r.group_key FROM approval_requests r WHERE r.id = n.id) = @groupKey
              ORDER BY decided_at DESC LIMIT 1) approved_in_group
            UNION SELECT id FROM (
              SELECT id FROM recent n WHERE status = 'approved' AND (title = @Title OR @anyTitle)
                AND (SELECT r.context_key = @contextKey FROM approval_requests r WHERE r.id = n.id)
              ORDER BY decided_at DESC LIMIT 3) repeated
            UNION SELECT id FROM (
              SELECT id FROM newest n WHERE status = 'pending' AND requester = @requester
                AND (SELECT coalesce(r.job_id, '') FROM approval_requests r WHERE r.id = n.id) = @jobId
              ORDER BY id DESC LIMIT 2) waiting
            UNION SELECT id FROM ({approvedInJob} AND r.id > @Id ORDER BY r.id DESC LIMIT 2) released
            UNION SELECT id FROM ({approvedInJob} AND r.id < @Id ORDER BY r.id DESC LIMIT 1) earlier
            UNION SELECT id FROM (
              SELECT id FROM ({OwnPending("r.context_key", "@anyTitle")}) n
              WHERE n.context_key = @contextKey ORDER BY id LIMIT 2) duplicates
            UNION SELECT id FROM (
              SELECT id FROM recent n WHERE @previous <> @Id AND status = 'approved' AND requester = @requester
                AND (SELECT r.{NamesPrevious} FROM approval_requests r WHERE r.id = n.id)
              ORDER BY decided_at DESC LIMIT 2) resent
            UNION SELECT id FROM (
              SELECT id FROM ({OwnPending("r.tags", "@previous <> @Id")}) n
              WHERE n.{NamesPrevious} ORDER BY id LIMIT 2) resent_pending
            UNION {SameContentSql.Candidates(dialect)}
            UNION SELECT id FROM approval_requests WHERE id = @previous
            """;
        // Only the state shows whether a rejection requests changes. These rows lack the request, because most are not needed.
        const string Rejections = "SELECT id FROM recent WHERE status = 'rejected' AND requester = @requester AND id < @Id";
        return $"""
            {SelectSql(dialect, candidates)}
            UNION ALL SELECT r.id, NULL, r.state, NULL, NULL FROM approval_requests r WHERE r.id {dialect.InQuery(Rejections)}
            """;
    }

    /// <summary>
    /// The requester's latest pending requests. Those without a deadline, such as a request on hold, are a range of their own, so that
    /// neither kind hides the other.
    /// </summary>
    private static string OwnPending(string column, string condition)
    {
        return $"{Latest("r.deadline IS NOT NULL")} UNION ALL {Latest("r.deadline IS NULL")}";

        string Latest(string range) => $"""
            SELECT * FROM (
              SELECT r.id, {column} FROM approval_requests r
              WHERE {condition} AND r.requester = @requester AND r.status = 'pending' AND {range}
              ORDER BY r.deadline DESC, r.id DESC LIMIT {IRelatedRequests.SearchDepth}) latest
            """;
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
                WHERE @policy <> '' AND r.policy_name = @policy AND r.decided_at IS NOT NULL
                ORDER BY r.decided_at DESC, r.id DESC {limit}) governed WHERE requester = @requester)
            {SelectWhole} WHERE r.id <> @Id AND r.id {dialect.InQuery(candidates)}
            """;
    }

    private async Task<IEnumerable<Approval>> LoadAsync(Guid[] ids, CancellationToken cancellationToken)
    {
        if (ids.Length == 0)
            return [];
        var found = await database.Lists.QueryAsync(
            $"{SelectWhole} WHERE r.id {database.Dialect.In("@ids")}", new { ids }, Read, cancellationToken);
        return found.OfType<Approval>();
    }

    private static (Guid Id, Approval? Whole, DateTimeOffset? ChangesRequestedAt) ReadCandidate(DbDataReader row) =>
        row.IsDBNull(1) ? (row.GetGuid(0), null, ChangesRequestedAt(row.GetString(2))) : (row.GetGuid(0), Read(row), null);

    /// <returns>Null if the decision requests no changes, or if this version cannot read the state.</returns>
    private static DateTimeOffset? ChangesRequestedAt(string state)
    {
        try
        {
            var decision = JsonSerializer.Deserialize(state, DomainJson.Compact.ApprovalSnapshot)?.Decision;
            return decision is { ChangesRequested: true } ? decision.At : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static Approval? Read(DbDataReader row)
    {
        var approval = StateRow.TryRestore(row.GetGuid(0), row.GetString(1), row.GetString(2), null, row.TextOrNull(3));
        return approval is null ? null : CollectedDecisions.WithTime(approval, row, 4);
    }
}
