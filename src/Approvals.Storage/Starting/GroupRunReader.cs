using System.Data.Common;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Storage.Starting;

/// <summary>The only reader of a group's runs. Read the group first, so that a start in between changes its revision.</summary>
internal sealed class GroupRunReader(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
{
    /// <summary>Reads one index entry for each environment of a service.</summary>
    internal const string EnvironmentsSql = """
        WITH RECURSIVE found (name) AS (
          SELECT (SELECT min(environment) FROM approval_requests WHERE service = @service)
          UNION ALL
          SELECT (SELECT min(environment) FROM approval_requests WHERE service = @service AND environment > found.name)
          FROM found WHERE found.name IS NOT NULL)
        SELECT name FROM found WHERE name IS NOT NULL ORDER BY name
        """;

    internal const string HasStarted = $"(({SupersededSql.Use}) IS NOT NULL OR ({CollectedDecisions.TimeSql}) IS NOT NULL)";

    /// <summary>If none of these runs is live, the baseline that one of them has recorded names the live run.</summary>
    private const int LatestRuns = 8;

    /// <summary>No more than this many started requests of a group are read.</summary>
    private const int OldestRun = 200;

    /// <summary>A rollback that follows a commit by more than this many runs says nothing about that commit.</summary>
    private const int FollowingRuns = 50;

    /// <summary>Adds <see cref="StartGroup.Baseline"/> to a state that has its group.</summary>
    public async Task<Approval> WithBaselineAsync(Approval approval)
    {
        if (approval.Group is not { } group || !Baseline.MustBeReadFor(approval))
            return approval;
        return With(approval, await ReadAsync(group, approval));
    }

    /// <summary>The same for a list. No run follows a request that can still start, so each group is read once.</summary>
    /// <param name="unstarted">States that have their group, and can still start.</param>
    public async Task<IReadOnlyList<Approval>> WithBaselinesAsync(IEnumerable<Approval> unstarted)
    {
        List<Approval> result = [];
        foreach (var members in unstarted.GroupBy(approval => approval.Group!.Key, StringComparer.Ordinal))
        {
            var runs = await ReadAsync(members.First().Group!, members.MaxBy(StartGroups.PlaceOf));
            result.AddRange(members.Select(approval => With(approval, runs)));
        }

        return result;
    }

    /// <param name="before">The request whose predecessors are read; null for a request that would be created now.</param>
    public async Task<GroupRuns> ReadAsync(StartGroup group, Approval? before) => (await ReadWithRequestsAsync(group, before)).Runs;

    /// <summary>Also returns the started requests that were read.</summary>
    public async Task<(GroupRuns Runs, IReadOnlyList<Approval.Decided> Started)> ReadWithRequestsAsync(StartGroup group, Approval? before)
    {
        var unstarted = await ReadUnstartedAsync(group, before);
        List<Approval.Decided> started = [];
        if (group.Newest is not { } newest)
            return (GroupRuns.Of(group, started, unstarted, before), started);

        var latest = await FindStartedAsync(group, before, LatestRuns);
        // An erased request can lack its group key. The group names it, or else a run that followed it does.
        var runs = await AddAsync([.. latest.Select(start => start.Id), newest.Id, (group.NewestOfOtherRun ?? newest).Id]);
        runs = await AddAsync(runs.Later.Select(run => run.Approval?.Baseline?.Live?.Id).OfType<Guid>());
        // A request records no baseline if it has no source, and an erasure removes the record.
        var isKnown = runs.Live is not null || runs.Later.Any(run => run.Approval?.Baseline is { Live: null });
        if (!isKnown && latest.Count == LatestRuns)
            runs = await AddAsync((await FindStartedAsync(group, before, OldestRun)).Select(start => start.Id));
        return (runs, started);

        async Task<GroupRuns> AddAsync(IEnumerable<Guid> ids)
        {
            var unread = ids.Except(started.Select(approval => approval.Id)).ToArray();
            if (unread.Length > 0)
                started.AddRange(await LoadAsync(unread));
            return GroupRuns.Of(group, started, unstarted, before);
        }
    }

    /// <summary>Reads the latest runs of several groups together, newest first.</summary>
    public async Task<IReadOnlyList<GroupRun>> ReadLatestAsync(IReadOnlyList<StartGroup> groups, int limit)
    {
        List<Start> starts = [];
        foreach (var group in groups.Where(group => group.Newest is not null))
            starts.AddRange(await FindStartedAsync(group, before: null, OldestRun));

        List<Approval.Decided> started = [];
        IReadOnlyList<GroupRun> runs = [];
        // A run can have several requests, so the last run is complete only once an earlier one has been read.
        foreach (var chunk in starts.OrderByDescending(start => (start.OrderAt, start.CreatedAt, start.Id)).Chunk(limit + 1))
        {
            var loaded = (await LoadAsync([.. chunk.Select(start => start.Id)])).ToDictionary(approval => approval.Id);
            var readable = chunk.Where(start => loaded.ContainsKey(start.Id));
            started.AddRange(readable.Select(start => loaded[start.Id] with { Group = start.Group }));
            runs = GroupRun.DistinctOf(started);
            if (runs.Count > limit)
                break;
        }

        return [.. runs.Take(limit)];
    }

    /// <summary>Reads the latest runs of a commit in every group of a service.</summary>
    public async Task<CommitRuns> ReadAsync(string service, string commit)
    {
        var found = await connection.QueryAsync(EnvironmentsSql, new { service }, row => row.GetString(0), cancellationToken);
        var values = new { service, commit, environments = found.ToArray() };
        var ids = await connection.QueryAsync(CommitRunsSql(dialect), values, row => row.GetGuid(0), cancellationToken);
        var started = ids.Count == 0 ? [] : await LoadAsync([.. ids]);
        var grouped = await StartGroups.AttachAsync(connection, dialect, started, cancellationToken);
        var runs = CommitRuns.Of(found, grouped.Cast<Approval.Decided>());

        Dictionary<string, DateTimeOffset?> rollbacks = [];
        foreach (var latest in runs.Runs.DistinctBy(KeyOf))
            rollbacks[KeyOf(latest)] = FollowingRun.RollbackOf(commit, await FindFollowingAsync(latest.Approval!))?.CreatedAt;
        return runs with { Runs = [.. runs.Runs.Select(run => run with { RolledBackAt = rollbacks[KeyOf(run)] })] };

        static string KeyOf(GroupRun run) => run.Approval!.Group!.Key;
    }

    internal static string CommitRunsSql(SqlDialect dialect) => $"""
        SELECT id FROM (
          SELECT r.id, row_number() OVER (PARTITION BY r.group_key ORDER BY r.order_at DESC, r.created_at DESC, r.id DESC) AS place
          FROM approval_requests r
          WHERE r.service = @service AND r.environment {dialect.In("@environments")} AND r.deployed_commit = @commit
            AND r.status = 'approved' AND {HasStarted}) runs
        WHERE place <= {LatestRuns}
        """;

    /// <summary>Reads the index backward from the newest start.</summary>
    internal static string StartedSql(SqlDialect dialect, int limit = LatestRuns) => $"""
        SELECT r.id, r.order_at, r.created_at FROM approval_requests r
        WHERE group_key = @Key AND {StartGroups.Status(dialect)} = 'approved'
          AND order_at <= @since AND (order_at, created_at, id) < (@orderAt, @CreatedAt, @Id)
          AND {HasStarted}
        ORDER BY order_at DESC, created_at DESC, id DESC LIMIT {limit}
        """;

    private static Approval With(Approval approval, GroupRuns runs) =>
        approval with { Group = approval.Group! with { Baseline = Baseline.Of(approval, runs) } };

    private Task<IReadOnlyList<Start>> FindStartedAsync(StartGroup group, Approval? before, int limit) => connection.QueryAsync(
        StartedSql(dialect, limit), StartGroups.RangeBefore(before, group),
        row => new Start(row.GetGuid(0), row.Time(1), row.Time(2), group), cancellationToken);

    private async Task<IReadOnlyList<FollowingRun>> FindFollowingAsync(Approval run)
    {
        if (run.Group!.Newest?.Id == run.Id)
            return [];
        return await connection.QueryAsync(
            $"""
            SELECT r.deployed_commit, r.is_rollback IS NOT NULL, r.created_at FROM approval_requests r
            WHERE group_key = @Key AND {StartGroups.Status(dialect)} = 'approved'
              AND order_at >= @orderAt AND (order_at, created_at, id) > (@orderAt, @CreatedAt, @Id)
              AND {HasStarted}
            ORDER BY order_at, created_at, id LIMIT {FollowingRuns}
            """,
            StartGroups.RangeBefore(run, run.Group), row => new FollowingRun(row.TextOrNull(0), row.GetBoolean(1), row.Time(2)),
            cancellationToken);
    }

    private async Task<IReadOnlyList<Approval>> ReadUnstartedAsync(StartGroup group, Approval? before)
    {
        // Waiting requests do not concern a request that has ended.
        if (before is Approval.Decided { IsUnused: false } or Approval.Decided { Decision.Outcome: not Outcome.Approved })
            return [];
        var includesLater = before?.Request.IsRollback == true && !before.IsSuperseded();
        var range = StartGroups.RangeBefore(includesLater ? null : before, group);
        var rows = await connection.QueryAsync(
            StartGroups.EarlierSql(dialect), range, row => (Request: ReadWithGroup(row), Now: row.Time(6)), cancellationToken);
        List<Approval> found = [.. rows.Select(row => row.Request).OfType<Approval>()];
        var marked = await EnvironmentChanges.MarkAsync(connection, dialect, found, cancellationToken);
        var open = marked.Where(request => StartRules.CanStillStart(request, StartFacts.AssumedFor(request), rows[0].Now));
        return [.. open.Take(IStartGroups.Limit)];

        Approval? ReadWithGroup(DbDataReader row) =>
            ReadState(row) is { } stored ? RestoreSql.WithRestore(stored, row, 5) with { Group = group } : null;
    }

    /// <summary>An older version does not store whether a result is outstanding, so its states are derived again.</summary>
    private async Task<List<Approval.Decided>> LoadAsync(Guid[] ids)
    {
        var rows = await connection.QueryAsync(
            $"""
            SELECT r.id, r.request, r.state, r.remarks, {CollectedDecisions.TimeSql}, {CollectedDecisions.RunSql},
              {OutdatedRequests.Condition}, {RestoreSql.AfterApproval}
            FROM approval_requests r WHERE r.id {dialect.In("@ids")}
            """,
            new { ids }, row => new Row(ReadState(row) as Approval.Decided, row.TextOrNull(5), row.GetBoolean(6), row.TimeOrNull(7)),
            cancellationToken);
        List<Approval> outdated = [.. rows.Where(row => row.IsOutdated).Select(row => row.State).OfType<Approval>()];
        var derived = await OutdatedRequests.DeriveAsync(connection, dialect, outdated, cancellationToken);

        List<Approval.Decided> started = [];
        foreach (var (stored, run, _, restoredAt) in rows)
        {
            if (stored is null)
                continue;
            var current = derived.GetValueOrDefault(stored.Id) as Approval.Decided ?? stored;
            started.Add(current with { CollectedAt = stored.CollectedAt, CollectedBy = run, RestoredAt = restoredAt });
        }

        return started;
    }

    private static Approval? ReadState(DbDataReader row)
    {
        var stored = StateRow.TryRestore(row.GetGuid(0), row.GetString(1), row.GetString(2), null, row.TextOrNull(3));
        return stored is null ? null : CollectedDecisions.WithTime(stored, row, 4);
    }

    private sealed record Start(Guid Id, DateTimeOffset OrderAt, DateTimeOffset CreatedAt, StartGroup Group);

    /// <param name="State">Null if this version cannot read the request, or if a restore has undone its decision.</param>
    private sealed record Row(Approval.Decided? State, string? Run, bool IsOutdated, DateTimeOffset? RestoredAt);
}
