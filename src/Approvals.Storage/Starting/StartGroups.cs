using System.Data.Common;
using System.Text.Json;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Storage.Starting;

/// <summary>Reads the table <c>start_groups</c>. Only commits of the journal change what has started.</summary>
internal sealed class StartGroups(SqlDatabase database) : IStartGroups
{
    public const string Select = "SELECT key, revision, state FROM start_groups";

    private static readonly DateTimeOffset EndOfTime = new(9000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public async Task<StartGroup?> FindAsync(Approval approval, CancellationToken cancellationToken)
    {
        if (!GroupKey.MayApplyTo(approval))
            return null;
        return await database.Requests.ReadAsync(
            async connection =>
            {
                var grouped = await AttachAsync(connection, database.Dialect, [approval], cancellationToken);
                var compared = await new GroupRunReader(connection, database.Dialect, cancellationToken).WithBaselineAsync(grouped[0]);
                return compared.Group;
            },
            cancellationToken);
    }

    public Task<GroupRuns> FindRunsAsync(string key, Approval? before, CancellationToken cancellationToken) => database.Requests.ReadAsync(
        async connection =>
        {
            var groups = await ReadAsync(connection, database.Dialect, [key], cancellationToken);
            return await new GroupRunReader(connection, database.Dialect, cancellationToken).ReadAsync(groups[0], before);
        },
        cancellationToken);

    public Task<CommitRuns> FindCommitRunsAsync(string service, string commit, CancellationToken cancellationToken) =>
        database.Requests.ReadAsync(
            connection => new GroupRunReader(connection, database.Dialect, cancellationToken).ReadAsync(service, commit),
            cancellationToken);

    public Task<IReadOnlyList<Deployment>> FindStartedGroupsAsync(
        string service, string environment, CancellationToken cancellationToken) => database.Lists.QueryAsync(
        $"""
        SELECT DISTINCT r.concurrency FROM approval_requests r
        WHERE r.service = @service AND r.environment = @environment AND r.status = 'approved' AND {GroupRunReader.HasStarted}
        ORDER BY 1
        """,
        new { service, environment }, row => Deployment.OfTarget(row.GetString(0)), cancellationToken);

    public async Task<IReadOnlyList<Approval>> FindSinceLastStartAsync(
        Approval approval, StartGroup group, CancellationToken cancellationToken)
    {
        var sql = SinceLastStartSql(database.Dialect);
        var found = await database.Lists.QueryAsync(sql, RangeBefore(approval, group), ReadWithComments, cancellationToken);
        return [.. found.OfType<Approval>().TakeWhile(earlier => earlier.Id != group.Newest?.Id)];

        static Approval? ReadWithComments(DbDataReader row) =>
            StateRow.TryRestore(row.GetGuid(0), row.GetString(1), row.GetString(2), row.TextOrNull(3), row.TextOrNull(4));
    }

    public Task<IReadOnlyList<BlockingRun>> FindBlockingRunsAsync(CancellationToken cancellationToken) =>
        database.Background.ReadAsync<IReadOnlyList<BlockingRun>>(
            async connection =>
            {
                var dialect = database.Dialect;
                var held = await connection.QueryAsync(
                    $"""
                    SELECT key, revision, state, clock_timestamp() FROM start_groups g
                    WHERE is_held AND (
                      SELECT r.id FROM approval_requests r
                      WHERE r.group_key = g.key AND {Status(dialect)} IN ('pending', 'approved') AND r.order_at > g.newest_at
                      LIMIT 1) IS NOT NULL
                    """,
                    null, row => (Group: Read(row), Now: row.Time(3)), cancellationToken);
                var groups = await WithoutEndedRunsAsync(connection, dialect, [.. held.Select(found => found.Group)], cancellationToken);
                var runs = groups.Values.Where(group => group.IsHeld).Select(group => group.Running[^1]).OrderBy(run => run.StartedAt);
                return [.. runs.Select(run => new BlockingRun(run.Id, held[0].Now - run.StartedAt))];
            },
            cancellationToken);

    internal static string EarlierSql(SqlDialect dialect) => $"""
        SELECT r.id, r.request, r.state, r.remarks, {CollectedDecisions.TimeSql}, {RestoreSql.AfterApproval}, clock_timestamp()
        {FromEarlier(dialect, "pending", "approved")}
        """;

    internal static string SinceLastStartSql(SqlDialect dialect) => $"""
        SELECT r.id, r.request, r.state, r.comments, r.remarks
        {FromEarlier(dialect, "pending", "approved", "rejected", "cancelled")} LIMIT {IStartGroups.Limit}
        """;

    /// <summary>The value of the column <c>state</c>.</summary>
    public static string StateOf(StartGroup group) => JsonSerializer.Serialize(group, DomainJson.Compact.StartGroup);

    /// <summary>Adds <see cref="Approval.Group"/> to the states that have one. Requests without a group cause no query.</summary>
    public static async Task<IReadOnlyList<Approval>> AttachAsync(
        DbConnection connection, SqlDialect dialect, IReadOnlyList<Approval> approvals, CancellationToken cancellationToken)
    {
        var affected = approvals.Where(GroupKey.MayApplyTo)
            .ToDictionary(approval => approval.Id, approval => GroupKey.Of(approval.Request));
        if (affected.Count == 0)
            return approvals;

        var keys = affected.Values.OfType<string>().Distinct(StringComparer.Ordinal).ToArray();
        List<StartGroup> stored = [.. await QueryAsync($"key {dialect.In("@keys")}", new { keys })];
        // An erased request has no key, but its run may still hold a group.
        if (affected.ContainsValue(null))
            stored.AddRange((await QueryAsync("is_held", null)).ExceptBy(keys, group => group.Key, StringComparer.Ordinal));
        var groups = await WithoutEndedRunsAsync(connection, dialect, stored, cancellationToken);
        var grouped = approvals
            .Select(approval => affected.TryGetValue(approval.Id, out var key) ? WithGroup(approval, key, groups) : approval)
            .ToList();
        return await EnvironmentChanges.MarkAsync(connection, dialect, grouped, cancellationToken);

        Task<IReadOnlyList<StartGroup>> QueryAsync(string condition, object? values) => connection.QueryAsync(
            $"{Select} WHERE {condition}", values, Read, cancellationToken);
    }

    /// <summary>Returns a group for each key, even if nothing has started in it.</summary>
    public static async Task<IReadOnlyList<StartGroup>> ReadAsync(
        DbConnection connection, SqlDialect dialect, string[] keys, CancellationToken cancellationToken)
    {
        if (keys.Length == 0)
            return [];

        var stored = await connection.QueryAsync($"{Select} WHERE key {dialect.In("@keys")}", new { keys }, Read, cancellationToken);
        var groups = await WithoutEndedRunsAsync(connection, dialect, [.. stored], cancellationToken);
        return [.. keys.Select(key => groups.GetValueOrDefault(key) ?? new StartGroup(key))];
    }

    public static async Task<IEnumerable<StartGroup>> ReadHeldAsync(DbConnection connection, SqlDialect dialect, CancellationToken token)
    {
        var stored = await connection.QueryAsync($"{Select} WHERE is_held", null, Read, token);
        var groups = await WithoutEndedRunsAsync(connection, dialect, [.. stored], token);
        return groups.Values.Where(group => group.IsHeld);
    }

    /// <summary>Reads one bounded index range for each status. Requests before the newest start are superseded, so it ends there.</summary>
    private static string FromEarlier(SqlDialect dialect, params string[] statuses)
    {
        return $"""
            FROM approval_requests r WHERE r.id {dialect.InQuery(string.Join(" UNION ALL ", statuses.Select(Newest)))}
            ORDER BY r.order_at DESC, r.created_at DESC, r.id DESC
            """;

        string Newest(string status) => $"""
            SELECT id FROM (
              SELECT id FROM approval_requests
              WHERE group_key = @Key AND {Status(dialect)} = '{status}'
                AND order_at >= @since AND (order_at, created_at, id) < (@orderAt, @CreatedAt, @Id)
              ORDER BY order_at DESC, created_at DESC, id DESC LIMIT {IStartGroups.Limit}) {status}
            """;
    }

    /// <summary>The parameters of <see cref="FromEarlier"/>.</summary>
    /// <param name="approval">Null for a place after all requests.</param>
    internal static object RangeBefore(Approval? approval, StartGroup group)
    {
        var (orderAt, createdAt, id) = approval is null ? (EndOfTime, EndOfTime, Guid.Empty) : PlaceOf(approval);
        return new { group.Key, since = group.Newest?.OrderTime ?? DateTimeOffset.UnixEpoch, orderAt, CreatedAt = createdAt, Id = id };
    }

    /// <summary>The values that order the requests of a group.</summary>
    internal static (DateTimeOffset, DateTimeOffset, Guid) PlaceOf(Approval approval) =>
        (GroupStart.OrderTimeOf(approval), approval.CreatedAt, approval.Id);

    /// <summary>The expression in the index <c>approval_requests_group</c>.</summary>
    internal static string Status(SqlDialect dialect) => dialect.Either("status COLLATE \"C\"", "status");

    private static Approval WithGroup(Approval approval, string? key, Dictionary<string, StartGroup> groups)
    {
        var group = key is null
            ? groups.Values.FirstOrDefault(held => held.Running.Any(running => running.Id == approval.Id))
            : groups.GetValueOrDefault(key) ?? new StartGroup(key);
        return approval with { Group = group };
    }

    /// <summary>Version 0.5.0 stores a result without changing the group.</summary>
    private static async Task<Dictionary<string, StartGroup>> WithoutEndedRunsAsync(
        DbConnection connection, SqlDialect dialect, List<StartGroup> groups, CancellationToken cancellationToken)
    {
        var ids = groups.SelectMany(group => group.Running).Where(running => !running.HadResult).Select(running => running.Id).ToArray();
        var ended = ids.Length == 0 ? [] : await connection.QueryAsync(
            $"SELECT approval_id FROM approval_audit_log WHERE approval_id {dialect.In("@ids")} AND type = 'result-reported'",
            new { ids }, row => row.GetGuid(0), cancellationToken);
        return groups.Select(group => ended.Aggregate(group, (rest, id) => rest.WithoutHoldOf(id)))
            .ToDictionary(group => group.Key, StringComparer.Ordinal);
    }

    public static StartGroup Read(DbDataReader row)
    {
        var state = row.TextOrNull(2) is { } json ? JsonSerializer.Deserialize(json, DomainJson.Compact.StartGroup) : null;
        return (state ?? new StartGroup(row.GetString(0))) with { Revision = row.GetInt64(1) };
    }
}
