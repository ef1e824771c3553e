using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Sources;
using Approvals.Domain.Starting;
using Approvals.Storage.Starting;

namespace Approvals.Storage.Reading;

internal sealed class SupersededRequests(SqlDatabase database) : ISupersededRequests
{
    private const int PageSize = 100;

    private const string InSameGroup = """
        r.requester = @requester AND r.concurrency = @concurrency
          AND coalesce(r.workflow_id, '') = @workflowId AND coalesce(r.policy_name, '') = @policy
        """;

    /// <summary>Creation times come from an estimate of the database's clock.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(1);

    public async Task<IReadOnlyList<SupersededRequest>> FindAsync(IReadOnlyList<Approval> created, CancellationToken cancellationToken)
    {
        List<Approval> newestFirst = [.. created.OrderByDescending(StartGroups.PlaceOf)];
        var sql = Sql(database.Dialect, newestFirst.Exists(approval => approval.Request.OrderTimeMs is not null));
        var rows = await database.Background.QueryAsync(
            sql, ValuesOf(newestFirst[^1], newestFirst[0]), row => (Id: row.GetGuid(0), IsNewer: row.GetBoolean(1)), cancellationToken);
        var candidates = rows.ToLookup(row => row.IsNewer, row => row.Id);

        var found = await FindReplacementsAsync(newestFirst, candidates[true], cancellationToken);
        foreach (var page in candidates[false].Except(found.Keys).ToList().Chunk(PageSize))
        {
            foreach (var earlier in await LoadAsync(page, cancellationToken))
            {
                if (newestFirst.Find(newer => Cancels(newer, earlier)) is { } replacement)
                    found[earlier.Id] = replacement.Id;
            }
        }

        return [.. found.Select(pair => new SupersededRequest(pair.Key, pair.Value))];
    }

    public async Task<Guid?> FindNewerAsync(Approval approval, CancellationToken cancellationToken)
    {
        var group = await database.Requests.QuerySingleOrDefaultAsync(
            $"{StartGroups.Select} WHERE key = @key", new { key = GroupKey.Of(approval.Request) }, StartGroups.Read, cancellationToken);
        if (group?.SuccessorOf(approval, (approval as Approval.Decided)?.CollectedBy) is { } started)
            return started;

        var (other, own, _) = Places(approval.Request.OrderTimeMs is not null);
        return await database.Requests.QuerySingleOrDefaultAsync(
            $"""
            SELECT r.id FROM approval_requests r
            WHERE {InSameGroup} AND {Status(database.Dialect)} IN ('pending', 'approved') AND {other} > {own}
            ORDER BY r.created_at DESC, r.id DESC LIMIT 1
            """,
            ValuesOf(approval, approval), row => (Guid?)row.GetGuid(0), cancellationToken);
    }

    public Task<DateTimeOffset?> FindFutureCreationAsync(CancellationToken cancellationToken) =>
        database.Requests.QuerySingleOrDefaultAsync(
            "SELECT (SELECT max(created_at) FROM approval_requests), clock_timestamp()", null,
            row => row.TimeOrNull(0) > row.Time(1) + ClockTolerance ? row.TimeOrNull(0) : null, cancellationToken);

    /// <summary>
    /// The pending requests before the newest new request, and the requests after the oldest one, newest first. Nothing cancels a rollback,
    /// so the rows that are marked as one are left out.
    /// </summary>
    internal static string Sql(SqlDialect dialect, bool hasOrderTime = false)
    {
        var (other, oldest, newest) = Places(hasOrderTime);
        var status = Status(dialect);
        return $"""
            SELECT r.id, false AS is_newer, r.created_at FROM approval_requests r
            WHERE {InSameGroup} AND {status} = 'pending' AND {other} < {newest} AND r.is_rollback IS NULL
            UNION ALL
            SELECT r.id, true, r.created_at FROM approval_requests r
            WHERE {InSameGroup} AND {status} IN ('pending', 'approved', 'rejected', 'cancelled') AND {other} > {oldest}
              AND NOT (r.status = 'rejected' AND r.cause = 'auto')
            ORDER BY 3 DESC, 1 DESC
            """;
    }

    /// <summary>A slow build of an old commit can ask last, and a merge can follow a rollback. Neither cancels a request.</summary>
    private static bool Cancels(Approval newer, Approval earlier) =>
        StartGroups.PlaceOf(newer).CompareTo(StartGroups.PlaceOf(earlier)) > 0 && SourceOrder.MayCancel(newer.Request, earlier.Request);

    /// <summary>The places of the row and of two approvals, as in <see cref="GroupStart"/>. Only creation times have an index.</summary>
    private static (string Other, string Oldest, string Newest) Places(bool hasOrderTime) => hasOrderTime
        ? ("(r.order_at, r.created_at, r.id)", "(@orderAt, @CreatedAt, @Id)", "(@newestOrderAt, @newestCreatedAt, @newestId)")
        : ("(r.created_at, r.id)", "(@CreatedAt, @Id)", "(@newestCreatedAt, @newestId)");

    private static string Status(SqlDialect dialect) => dialect.Either("r.status COLLATE \"C\"", "r.status");

    private static object ValuesOf(Approval oldest, Approval newest) => new
    {
        oldest.Id,
        oldest.CreatedAt,
        orderAt = GroupStart.OrderTimeOf(oldest),
        newestId = newest.Id,
        newestCreatedAt = newest.CreatedAt,
        newestOrderAt = GroupStart.OrderTimeOf(newest),
        requester = oldest.Request.Requester.Text,
        concurrency = oldest.Request.Target,
        workflowId = oldest.Request.WorkflowId ?? "",
        policy = oldest.Request.Policy?.Name ?? "",
    };

    /// <summary>Maps each new request to the newest request that cancels it. Reads no more pages than that needs.</summary>
    private async Task<Dictionary<Guid, Guid>> FindReplacementsAsync(
        IReadOnlyList<Approval> created, IEnumerable<Guid> newestFirst, CancellationToken cancellationToken)
    {
        Dictionary<Guid, Guid> found = [];
        List<Approval> open = [.. created.Where(approval => approval is Approval.Pending { Request.IsRollback: false })];
        foreach (var page in newestFirst.Chunk(PageSize).TakeWhile(_ => open.Count > 0))
        {
            var loaded = (await LoadAsync(page, cancellationToken)).OrderByDescending(StartGroups.PlaceOf).ToList();
            foreach (var earlier in open)
            {
                if (loaded.Find(newer => Cancels(newer, earlier)) is { } replacement)
                    found[earlier.Id] = replacement.Id;
            }

            open.RemoveAll(approval => found.ContainsKey(approval.Id));
        }

        return found;
    }

    private Task<IReadOnlyList<Approval>> LoadAsync(Guid[] ids, CancellationToken cancellationToken) => database.Background.QueryAsync(
        $"SELECT id, request, state FROM approval_requests WHERE id {database.Dialect.In("@ids")}",
        new { ids }, row => StateRow.Restore(row.GetGuid(0), row.GetString(1), row.GetString(2)), cancellationToken);
}
