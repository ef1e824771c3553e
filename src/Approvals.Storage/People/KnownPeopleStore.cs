using System.Data.Common;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

internal sealed class KnownPeopleStore(SqlDatabase database) : IKnownPeopleStore
{
    private const string SeenColumns =
        "person text, groups text[], roles smallint, as_of timestamptz, is_dated boolean, issued_at timestamptz, is_change boolean, is_seen boolean";

    private readonly SqlDialect dialect = database.Dialect;

    /// <summary>The time in the row of a new person until the rights are written.</summary>
    private static readonly DateTimeOffset Never = DateTimeOffset.MinValue;

    public Task RecordAsync(IReadOnlyCollection<SeenPerson> seen, CancellationToken cancellationToken) =>
        database.Background.TransactionAsync(connection => RecordAsync(connection, seen, cancellationToken), cancellationToken);

    /// <summary>Records the credentials in the caller's transaction.</summary>
    public async Task<int> RecordAsync(DbConnection connection, IReadOnlyCollection<SeenPerson> seen, CancellationToken cancellationToken)
    {
        var known = await LockedAsync(connection, seen, cancellationToken);
        var written =
            from person in seen.GroupBy(one => one.Person.Text, one => one.Rights, StringComparer.Ordinal)
            where known.ContainsKey(person.Key)
            let before = known[person.Key]
            let after = person.Aggregate(before, KnownRights.Newest)!
            select new
            {
                Person = person.Key,
                Groups = after.Groups.Select(name => name.Text).Order(StringComparer.Ordinal),
                Roles = (int)after.Roles,
                after.AsOf,
                after.IsDated,
                after.IssuedAt,
                IsChange = before is not null && (!before.HasSameRightsAs(after) || person.Any(rights => IsSuperseded(rights, before))),
                // An older credential, or one without groups, does not confirm the newest groups, so it does not change when they were last seen.
                IsSeen = person.Any(rights => rights.AsOf == after.AsOf),
            };
        return known.Count == 0 ? 0 : await connection.ExecuteAsync(
            $"""
            UPDATE known_people SET groups = seen.groups, roles = seen.roles, as_of = seen.as_of, is_dated = seen.is_dated, issued_at = seen.issued_at,
              seen_at = CASE WHEN seen.is_seen THEN clock_timestamp() ELSE seen_at END,
              changed_at = CASE WHEN seen.is_change THEN clock_timestamp() ELSE changed_at END
            FROM {dialect.Rows("@seen", "seen", SeenColumns)}
            WHERE known_people.person = seen.person
            """,
            new { seen = RowsParameter.Of(written) }, cancellationToken);
    }

    public Task<KnownPerson?> FindAsync(Principal person, CancellationToken cancellationToken) => database.Requests.QuerySingleOrDefaultAsync(
        $"SELECT {KnownPersonRows.Columns("k")} FROM (SELECT 1) asked {KnownPersonRows.Join(dialect, "k", "@Text")}",
        new { person.Text }, row => KnownPersonRows.Read(row, 0), cancellationToken);

    public Task<bool> IsKnownAsync(Principal name, CancellationToken cancellationToken) => database.Requests.QuerySingleOrDefaultAsync(
        "SELECT EXISTS (SELECT 1 FROM known_people WHERE person = @Text) OR EXISTS (SELECT 1 FROM person_names WHERE name = @Text)", new { name.Text },
        row => row.GetBoolean(0), cancellationToken);

    public Task<long> CountAsync(Roles role, TimeSpan within, CancellationToken cancellationToken) => database.Background.QuerySingleOrDefaultAsync(
        "SELECT count(*) FROM known_people WHERE roles & @role <> 0 AND seen_at > clock_timestamp() - @within", new { role = (int)role, within },
        row => row.GetInt64(0), cancellationToken);

    /// <summary>
    /// True if the node that sent this credential has not cached the newer one, which has other permissions. The row is then marked as changed, so that the
    /// node reads it again.
    /// </summary>
    private static bool IsSuperseded(KnownRights seen, KnownRights stored) =>
        seen.ShowsGroups ? seen.AsOf < stored.AsOf && !stored.HasSameRightsAs(seen) : seen.Roles != stored.Roles;

    /// <summary>
    /// Locks the people's rows in name order until the transaction ends. A new person gets a placeholder row, and the value null. A renewal of an unknown
    /// person is left out.
    /// </summary>
    private async Task<Dictionary<string, KnownRights?>> LockedAsync(DbConnection connection, IReadOnlyCollection<SeenPerson> seen, CancellationToken cancellationToken)
    {
        var names = seen.Select(one => one.Person.Text).Distinct(StringComparer.Ordinal).ToArray();
        var required = seen.Where(one => !one.IsRenewal).Select(one => one.Person.Text).Distinct(StringComparer.Ordinal).ToArray();
        var known = new Dictionary<string, KnownRights?>(StringComparer.Ordinal);
        // Repeated, because the removal of old rows may delete a row after it was found and before it is locked.
        do
        {
            var rows = await connection.QueryAsync(
                $"""
                INSERT INTO known_people (person, groups, roles, as_of, is_dated, seen_at)
                SELECT value, @none, 0, @Never, false, clock_timestamp() FROM {dialect.Items("@required")}
                WHERE true ORDER BY value ON CONFLICT (person) DO NOTHING;
                SELECT {KnownPersonRows.RightsColumns("k")} FROM known_people k WHERE person {dialect.In("@names")} ORDER BY person {dialect.Lock("FOR UPDATE")}
                """,
                new { names, required, none = Array.Empty<string>(), Never }, row => (Name: row.GetString(0), Rights: KnownPersonRows.ReadRights(row, 0)), cancellationToken);
            foreach (var (name, rights) in rows)
                known[name] = rights.AsOf == Never ? null : rights;
        }
        while (!required.All(known.ContainsKey));

        return known;
    }
}
