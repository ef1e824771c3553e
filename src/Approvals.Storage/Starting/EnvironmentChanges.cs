using System.Data.Common;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Starting;

namespace Approvals.Storage.Starting;

/// <summary>Reads and writes the table <c>environment_changes</c>.</summary>
internal sealed class EnvironmentChanges(SqlDatabase database) : IEnvironmentChanges
{
    public Task<Guid?> FindRunningAsync(EnvironmentChange change, CancellationToken cancellationToken) =>
        database.Requests.ReadAsync(
            connection => FindRunningAsync(connection, database.Dialect, change, cancellationToken), cancellationToken);

    public Task<int> CountOpenRequestsAsync(string policy, CancellationToken cancellationToken)
    {
        var dialect = database.Dialect;
        var sql = $"""
            SELECT count(*) FROM approval_requests r
            WHERE r.id {dialect.InQuery(PendingOrApprovedSql(dialect))}
              AND ({CollectedDecisions.TimeSql}) IS NULL AND NOT coalesce({SupersededSql.IsOutOfOrder}, false)
              AND (r.status = 'pending' OR ({EffectiveStatusSql.Is(EffectiveStatus.Approved, dialect)}))
              AND NOT EXISTS (SELECT 1 FROM approval_audit_log l WHERE l.approval_id = r.id AND l.type = 'erased')
            """;
        return database.Lists.QuerySingleOrDefaultAsync(sql, new { Policy = policy }, row => (int)row.GetInt64(0), cancellationToken);
    }

    /// <summary>Also finds the run of an erased request, which can lack its group key.</summary>
    public static async Task<Guid?> FindRunningAsync(
        DbConnection connection, SqlDialect dialect, EnvironmentChange change, CancellationToken token)
    {
        foreach (var group in await StartGroups.ReadHeldAsync(connection, dialect, token))
        {
            var members = await connection.QueryAsync(
                $"""
                SELECT id FROM approval_requests WHERE id {dialect.In("@running")} AND policy_name = @Policy
                UNION ALL
                SELECT id FROM approval_requests
                WHERE group_key = @Key AND policy_name = @Policy AND coalesce(environment, '') = @environment
                LIMIT 1
                """,
                new { running = group.Running.Select(run => run.Id).ToArray(), change.Policy, group.Key, environment = change.From ?? "" },
                row => row.GetGuid(0), token);
            if (members.Count > 0)
                return group.Running[^1].Id;
        }

        return null;
    }

    /// <summary>
    /// Records the change in a transaction that holds the lock of the freezes, for which every start waits. The new revisions make a
    /// start that has read its group earlier decide again.
    /// </summary>
    public static Task RecordAsync(DbConnection connection, SqlDialect dialect, EnvironmentChange change, CancellationToken token) =>
        connection.ExecuteAsync(
            $"""
            INSERT INTO environment_changes (policy_name, policy_version, environment) VALUES (@Policy, @Version, @To)
            ON CONFLICT (policy_name) DO UPDATE SET policy_version = excluded.policy_version, environment = excluded.environment;
            INSERT INTO start_groups (key, revision)
            SELECT DISTINCT group_key, 1 FROM approval_requests WHERE id {dialect.InQuery(PendingOrApprovedSql(dialect))}
            ON CONFLICT (key) DO UPDATE SET revision = start_groups.revision + 1, filled_revision = start_groups.filled_revision + 1
            """,
            new { change.Policy, change.Version, change.To }, token);

    /// <summary>Sets <see cref="StartGroup.HasEnvironmentChanged"/>.</summary>
    /// <param name="approvals">Their groups must have been read before this call, so that a change in between outdates them.</param>
    public static async Task<IReadOnlyList<Approval>> MarkAsync(
        DbConnection connection, SqlDialect dialect, IReadOnlyList<Approval> approvals, CancellationToken token)
    {
        var names = approvals.Where(approval => approval.Group is not null).Select(approval => approval.Request.Policy?.Name)
            .OfType<string>().Distinct(StringComparer.Ordinal).ToArray();
        var changes = names.Length == 0 ? [] : await connection.QueryAsync(
            $"SELECT policy_name, policy_version FROM environment_changes WHERE policy_name {dialect.In("@names")}",
            new { names }, row => KeyValuePair.Create(row.GetString(0), row.GetInt32(1)), token);
        var firstVersions = changes.ToDictionary(StringComparer.Ordinal);
        return [.. approvals.Select(Mark)];

        Approval Mark(Approval approval)
        {
            var hasChanged = approval.Request.Policy is { } policy && policy.Version < firstVersions.GetValueOrDefault(policy.Name);
            return approval.Group is { } group && group.HasEnvironmentChanged != hasChanged
                ? approval with { Group = group with { HasEnvironmentChanged = hasChanged } }
                : approval;
        }
    }

    /// <summary>The IDs of a policy's requests that have a group. SQLite would read every group to find the pending ones.</summary>
    internal static string PendingOrApprovedSql(SqlDialect dialect) => $"""
        SELECT id FROM approval_requests {dialect.Either("", "INDEXED BY approval_requests_pending_created")}
        WHERE status = 'pending' AND policy_name = @Policy AND group_key IS NOT NULL
        UNION ALL
        SELECT id FROM approval_requests
        WHERE policy_name = @Policy AND decided_at IS NOT NULL AND status = 'approved' AND group_key IS NOT NULL
        """;
}
