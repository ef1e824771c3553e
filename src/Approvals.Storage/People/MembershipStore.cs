using System.Data.Common;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

internal sealed class MembershipStore(SqlDatabase database) : IMembershipStore
{
    private const string Name = "item.value";

    private const string NoLogins = "WITH person_logins AS (SELECT '' AS login, id AS person_id FROM people WHERE false) ";

    private static readonly string Holder = PersonRows.HolderOf(Name);

    private readonly SqlDialect dialect = database.Dialect;

    private readonly string load = $"""
        SELECT {PersonAccessReader.Columns(database.Dialect, Holder, Name)}, {Name} AS asked, p.display_name AS shown_name,
          CASE WHEN a.name IS NOT NULL THEN {(int)PersonSource.Local}
            WHEN EXISTS (SELECT 1 FROM directory_users u WHERE u.person_id = p.id) THEN {(int)PersonSource.Scim}
            WHEN EXISTS (SELECT 1 FROM person_subjects s WHERE s.person_id = p.id AND s.issuer <> '') THEN {(int)PersonSource.Sso}
            ELSE {(int)PersonSource.Token} END AS source,
          CASE WHEN a.password_id IS NULL THEN a.groups END AS invited_groups, coalesce(a.roles, 0) AS invited_roles
        FROM access_versions v CROSS JOIN {database.Dialect.Items("@names")} {PersonAccessReader.Joins(database.Dialect, Holder, Name)}
        WHERE v.scope = 'people'
        """;

    /// <summary>True for a database that does not have the table of logins yet.</summary>
    public bool LacksLogins { get; init; }

    /// <summary><c>lower</c> converts only ASCII letters in SQLite, and in PostgreSQL's C locale.</summary>
    private string LowerDisplayName =>
        dialect.Either("translate(lower(p.display_name), @upperWord, @word)", "unicode_lower(p.display_name)");

    public Task<IReadOnlyList<Principal>> ListNamesAsync(
        MembershipSources sources, Principal? group, Principal? after, int limit, CancellationToken cancellationToken)
    {
        var sql = new MemberSql(dialect, sources);
        return database.Lists.QueryAsync(
            $"SELECT DISTINCT name FROM ({sql.Names(group)}) members WHERE name > @after ORDER BY name LIMIT @limit",
            sql.Parameters(group, new { after = after?.Text ?? "", limit }), ReadName, cancellationToken);
    }

    public Task<IReadOnlyList<Principal>> TakeNamesAsync(
        MembershipSources sources, Principal? group, int limit, CancellationToken cancellationToken)
    {
        var sql = new MemberSql(dialect, sources);
        return database.Deliveries.QueryAsync(
            $"{sql.Names(group)} LIMIT @limit", sql.Parameters(group, new { limit }), ReadName, cancellationToken);
    }

    public Task<IReadOnlyList<Principal>> SearchNamesAsync(string prefix, int limit, CancellationToken cancellationToken) =>
        database.Lists.QueryAsync(
            $"""
            SELECT name FROM (
              SELECT coalesce(min(CASE WHEN {MemberSql.StartsWith("n.name", "@name")} THEN n.name END), min(n.name)) AS name
              FROM people p JOIN person_names n ON n.person_id = p.id AND n.until IS NULL
              WHERE {MemberSql.StartsWith("n.name", "@name")}
                OR {dialect.Either("strpos", "instr")}(' ' || {LowerDisplayName}, @word) > 0
              GROUP BY p.id
              UNION ALL
              SELECT k.person {dialect.Either("COLLATE \"C\"", "")} FROM known_people k
              WHERE {MemberSql.StartsWith("k.person", "@name")} AND NOT EXISTS (SELECT 1 FROM person_names n WHERE n.name = k.person)) found
            ORDER BY name LIMIT @limit
            """,
            new { name = "user:" + prefix, word = " " + prefix, upperWord = " " + prefix.ToUpperInvariant(), limit },
            ReadName, cancellationToken);

    public async Task<IReadOnlyList<StoredMember>> LoadAsync(IReadOnlyCollection<Principal> names, CancellationToken cancellationToken)
    {
        var values = new { names = names.Select(name => name.Text).ToArray() };
        var rows = await database.Requests.QueryAsync(LacksLogins ? NoLogins + load : load, values, Read, cancellationToken);
        return [.. rows.GroupBy(row => row.Name).Select(own => ToMember([.. own]))];
    }

    public Task<IReadOnlyList<KnownGroup>> ListGroupsAsync(
        MembershipSources sources, string prefix, Principal? after, int limit, CancellationToken cancellationToken) =>
        database.Lists.QueryAsync(
            new MemberSql(dialect, sources).Groups(), new { prefix = "group:" + prefix, after = after?.Text ?? "", limit },
            row => new KnownGroup(ReadName(row), (GroupSource)row.GetInt32(1), row.GetInt32(2)), cancellationToken);

    public Task<Principal?> FindDirectoryGroupAsync(Guid externalId, CancellationToken cancellationToken) =>
        database.Lists.QuerySingleOrDefaultAsync(
            "SELECT name FROM directory_groups WHERE lower(external_id) = @id ORDER BY name LIMIT 1",
            new { id = externalId.ToString() }, ReadName, cancellationToken);

    private static Principal ReadName(DbDataReader row) => Principal.Parse(row.GetString(0));

    private static Row Read(DbDataReader row) => new(PersonAccessReader.Read(row), Principal.Parse(row.GetString(row.GetOrdinal("asked"))))
    {
        DisplayName = row.TextOrNull("shown_name"),
        Source = (PersonSource)row.GetInt32(row.GetOrdinal("source")),
        InvitedGroups = LocalAccountRows.GroupsOf(row, row.GetOrdinal("invited_groups")),
        InvitedRoles = (Roles)row.GetInt32(row.GetOrdinal("invited_roles")),
    };

    private static StoredMember ToMember(List<Row> rows)
    {
        var first = rows[0];
        var access = PersonAccessReader.ToAccess([.. rows.Select(row => row.Access)]);
        return new StoredMember(first.Name, access, first.DisplayName, first.Source)
        {
            InvitedGroups = first.InvitedGroups?.ToHashSet(),
            InvitedRoles = first.InvitedRoles,
        };
    }

    private sealed record Row(PersonAccessReader.Row Access, Principal Name)
    {
        public required string? DisplayName { get; init; }

        public required PersonSource Source { get; init; }

        public required Principal[]? InvitedGroups { get; init; }

        public required Roles InvitedRoles { get; init; }
    }
}
