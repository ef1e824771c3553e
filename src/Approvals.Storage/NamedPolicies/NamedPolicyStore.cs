using System.Data;
using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Access;
using Approvals.Application.AdminLog;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.NamedPolicies;
using Approvals.Storage.AdminLog;
using Approvals.Storage.Holds;
using Approvals.Storage.Starting;

namespace Approvals.Storage.NamedPolicies;

internal sealed class NamedPolicyStore(SqlDatabase database) : INamedPolicyStore
{
    public const string Columns = "c.name, c.policy_version, c.version, c.type, c.at, c.payload, c.record, c.prev_hash, c.hash";

    private const string IsNewest = "NOT EXISTS (SELECT 1 FROM policy_changes n WHERE n.name = c.name AND n.version > c.version)";

    private readonly AdminLogWriter log = new(database.Dialect);

    public async Task<Versioned<PolicySet>> LoadAsync(CancellationToken cancellationToken)
    {
        var rows = await database.Requests.QueryAsync(
            $"""
            SELECT {Columns}, v.token, (SELECT count(*) FROM policy_changes) AS changes
            FROM access_versions v LEFT JOIN policy_changes c ON {IsNewest} WHERE v.scope = 'policies'
            """,
            null, row => (Token: row.GetString("token"), Count: row.GetInt64("changes"), Change: row.IsDBNull("name") ? null : ChangeOf(row)), cancellationToken);
        return new(rows[0].Token, new PolicySet(rows.Select(row => row.Change?.ToPolicy()).OfType<NamedPolicy>(), rows[0].Count));
    }

    public Task<IReadOnlyList<PolicyChange>> NewestAsync(CancellationToken cancellationToken) =>
        database.Requests.QueryAsync($"SELECT {Columns} FROM policy_changes c WHERE {IsNewest}", null, ChangeOf, cancellationToken);

    public async Task<(PolicyChange? Last, DateTimeOffset Now)> LastAsync(string name, CancellationToken cancellationToken) => (await database.Requests.QueryAsync(
        $"SELECT {Columns}, date_trunc('milliseconds', clock_timestamp()) AS now FROM (SELECT 1) one LEFT JOIN policy_changes c ON c.name = @name AND {IsNewest}", new { name },
        row => (row.IsDBNull("name") ? null : ChangeOf(row), row.Time("now")), cancellationToken))[0];

    public Task<IReadOnlyList<PolicyChange>> HistoryAsync(string name, CancellationToken cancellationToken) =>
        database.Requests.QueryAsync($"SELECT {Columns} FROM policy_changes c WHERE c.name = @name ORDER BY c.version", new { name }, ChangeOf, cancellationToken);

    public Task<bool> AppendAsync(IReadOnlyList<PolicyChange> changes, AdminCall call, CancellationToken cancellationToken) =>
        AppendAsync(changes, call, isRestore: false, cancellationToken);

    /// <param name="isRestore">True for changes that another database has accepted already. A run in progress does not refuse them.</param>
    public async Task<bool> AppendAsync(
        IReadOnlyList<PolicyChange> changes, AdminCall call, bool isRestore, CancellationToken cancellationToken)
    {
        try
        {
            return await database.Requests.ProtectedTransactionAsync(
                call,
                async connection =>
                {
                    await ChangeEnvironmentsAsync(connection, changes, isRestore, cancellationToken);
                    var logged = new List<AdminChange>();
                    foreach (var change in changes)
                        logged.AddRange(await InsertAsync(connection, change, cancellationToken) ?? throw new OvertakenException());
                    await log.WriteAsync(connection, call, logged, cancellationToken);
                    return true;
                },
                cancellationToken);
        }
        catch (OvertakenException)
        {
            return false;
        }
    }

    /// <summary>Adds a change in the caller's transaction.</summary>
    /// <returns>What the caller must log, or null if another change was first.</returns>
    public static async Task<IReadOnlyList<AdminChange>?> InsertAsync(
        DbConnection connection, PolicyChange change, CancellationToken cancellationToken)
    {
        var row = change.Row;
        var inserted = await connection.ExecuteAsync(
            """
            INSERT INTO policy_changes (name, policy_version, version, type, at, payload, record, prev_hash, hash)
            VALUES (@Name, @PolicyVersion, @Version, @Type, @At, @Payload, @Record, @PrevHash, @Hash) ON CONFLICT (name, version) DO NOTHING
            """,
            new { change.Name, change.PolicyVersion, row.Version, row.Type, row.At, row.Payload, row.Record, row.PrevHash, row.Hash },
            cancellationToken);
        var stored = await connection.QueryAsync(
            $"SELECT {Columns} FROM policy_changes c WHERE c.name = @Name AND c.version IN (@Version - 1, @Version) ORDER BY c.version",
            new { change.Name, row.Version }, ChangeOf, cancellationToken);
        // A repeat after a broken connection finds its own row.
        if (inserted == 0)
            return stored[^1].Row.Hash == row.Hash ? [] : null;
        var before = stored.Count > 1 ? StateOf(stored[0]) : null;
        var after = StateOf(change);
        var type = after is null ? "policy.deleted" : before is null ? "policy.created" : "policy.updated";
        return [new AdminChange(type, "policy:" + change.Name, before, after)];
    }

    /// <summary>Comes before the inserts, because every transaction takes the lock of the freezes before any row lock.</summary>
    private async Task ChangeEnvironmentsAsync(
        DbConnection connection, IReadOnlyList<PolicyChange> changes, bool isRestore, CancellationToken token)
    {
        var found = await FindEnvironmentChangesAsync(connection, changes, token);
        if (found.Count == 0)
            return;
        var freezes = await FreezeWrite.BeginAsync(connection, database.Dialect, token);
        await freezes.ReviseEnvironmentsAsync(token);
        foreach (var change in found)
        {
            if (!isRestore && await EnvironmentChanges.FindRunningAsync(connection, database.Dialect, change, token) is { } running)
                throw new PolicyChangeRefusedException(change.RefusalDuring(running));
            await EnvironmentChanges.RecordAsync(connection, database.Dialect, change, token);
        }
    }

    private static async Task<List<EnvironmentChange>> FindEnvironmentChangesAsync(
        DbConnection connection, IReadOnlyList<PolicyChange> changes, CancellationToken token)
    {
        var found = new List<EnvironmentChange>();
        foreach (var history in changes.GroupBy(change => change.Name, StringComparer.Ordinal))
        {
            var first = history.First();
            var stored = await connection.QueryAsync(
                $"SELECT {Columns} FROM policy_changes c WHERE c.name = @Name AND {IsNewest}", new { first.Name }, ChangeOf, token);
            // The insert reports that another change was first, or that this is a repeat.
            if (stored is [var newest] && newest.Row.Version >= first.Row.Version)
                continue;
            var versions = stored.Concat(history).Select(change => change.ToPolicy()).ToList();
            found.AddRange(versions.Zip(versions.Skip(1), EnvironmentChange.Between).OfType<EnvironmentChange>());
        }

        return found;
    }

    /// <summary>Includes the version, so that an approval does not apply to a policy that was changed and then changed back.</summary>
    private static JsonObject? StateOf(PolicyChange change)
    {
        if (change.ToPolicy() is not { IsDeleted: false } policy)
            return null;
        var state = JsonSerializer.SerializeToNode(policy.Document, DomainJson.Compact.PolicyDocument)!.AsObject();
        state["version"] = policy.Version;
        if (policy.Source is { } source)
            state["source"] = source;
        return state;
    }

    public static PolicyChange ChangeOf(DbDataReader row) => new(
        row.GetString("name"), row.GetInt32("policy_version"), new JournalRow
        {
            Version = row.GetInt32("version"),
            Type = row.GetString("type"),
            At = row.Time("at"),
            Payload = row.GetString("payload"),
            Record = row.GetString("record"),
            PrevHash = row.GetString("prev_hash"),
            Hash = row.GetString("hash"),
            IdempotencyKey = null,
        });

    private sealed class OvertakenException() : AdminRollbackException("Another change to the policy was first.");
}
