using System.Data;
using System.Data.Common;
using Approvals.Application.Access;
using Approvals.Application.Cluster;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.Audit;
using Approvals.Domain.NamedPolicies;

namespace Approvals.Storage.NamedPolicies;

internal sealed class NamedPolicyStore(SqlDatabase database, IOlderVersions older) : INamedPolicyStore
{
    private const string Columns = "c.name, c.policy_version, c.version, c.type, c.at, c.payload, c.record, c.prev_hash, c.hash";

    private const string IsNewest = "NOT EXISTS (SELECT 1 FROM policy_changes n WHERE n.name = c.name AND n.version > c.version)";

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

    public async Task<bool> AppendAsync(PolicyChange change, CancellationToken cancellationToken)
    {
        await older.ShutOutAsync(PolicyFeatures.NewestIn(change.ToPolicy().Document), cancellationToken);
        return (await database.Requests.WriteAsync(
            // A repeat after a broken connection finds its own row.
            """
            INSERT INTO policy_changes (name, policy_version, version, type, at, payload, record, prev_hash, hash)
            VALUES (@Name, @PolicyVersion, @Version, @Type, @At, @Payload, @Record, @PrevHash, @Hash) ON CONFLICT (name, version) DO NOTHING;
            SELECT hash = @Hash FROM policy_changes WHERE name = @Name AND version = @Version
            """,
            new { change.Name, change.PolicyVersion, change.Row.Version, change.Row.Type, change.Row.At, change.Row.Payload, change.Row.Record, change.Row.PrevHash, change.Row.Hash },
            row => row.GetBoolean(0), cancellationToken))[0];
    }

    private static PolicyChange ChangeOf(DbDataReader row) => new(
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
}
