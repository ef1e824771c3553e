using Approvals.Application.People;
using Approvals.Domain.Principals;
using Dapper;

namespace Approvals.Storage.People;

/// <summary>
/// The SQL that selects members from local accounts, SCIM and remembered credentials. Each user appears once, in the source that
/// <see cref="Application.Callers.PermissionRules"/> uses for that user.
/// </summary>
internal sealed class MemberSql(SqlDialect dialect, MembershipSources sources)
{
    private const string IssuedAt = "coalesce(k.issued_at, k.as_of)";

    private const string Accounts = "local_accounts a JOIN people p ON p.id = a.person_id";

    /// <summary>Joins one current name <c>n</c> to each SCIM user <c>u</c>. A deactivated user has none.</summary>
    private const string DirectoryName = """
        JOIN person_names n ON n.person_id = u.person_id AND n.until IS NULL AND (n.name = u.name OR NOT EXISTS (
          SELECT 1 FROM person_names o WHERE o.person_id = n.person_id AND o.until IS NULL AND (o.name = u.name OR o.name < n.name)))
        """;

    private const string Credentials = "known_people k LEFT JOIN person_names n ON n.name = k.person AND n.until IS NULL";

    private const string DirectoryAlias = "'group:' || lower(g.external_id)";

    private readonly string byBytes = dialect.Either("COLLATE \"C\"", "");
    private readonly List<string> grants = [.. sources.ApproverGrants.Select(pattern => pattern.ToString())];

    /// <summary>A credential replaces the groups of an account that has no password yet.</summary>
    private string IsAccount => $"""
        {Literal(sources.LocalAccounts)} AND p.left_at IS NULL
          AND (a.password_id IS NOT NULL OR NOT EXISTS (SELECT 1 FROM known_people k WHERE k.person = a.name))
        """;

    /// <summary>
    /// Selects the row of a user who has only a name, and the first copy of a person's record; see <see cref="PersonKeys"/>.
    /// </summary>
    private string IsCredential => $"""
        k.person LIKE 'user:%' AND CASE WHEN n.name IS NULL
          THEN NOT EXISTS (SELECT 1 FROM person_names o WHERE o.name = k.person)
            AND coalesce({KnownPersonRows.SignOutOf(dialect, "k.person")} < {IssuedAt}, true)
          ELSE ({IssuedAt} >= n.since OR EXISTS (SELECT 1 FROM known_people r WHERE r.person = {RecordOf("n")} AND r.as_of = k.as_of))
            AND NOT EXISTS (
              SELECT 1 FROM person_names o JOIN known_people c ON c.person = o.name
              WHERE o.person_id = n.person_id AND o.until IS NULL AND o.name < n.name)
            AND NOT EXISTS (
              SELECT 1 FROM name_holders h JOIN signed_out_people s ON s.person_digest = {dialect.Sha256("h.name")}
              WHERE h.person_id = n.person_id AND s.signed_out_at >= h.since AND s.signed_out_at >= {IssuedAt})
            AND NOT ({Literal(sources.LocalAccounts)}
              AND EXISTS (SELECT 1 FROM local_accounts a WHERE a.person_id = n.person_id AND a.password_id IS NOT NULL))
            AND NOT ({Literal(sources.Directory)} AND EXISTS (SELECT 1 FROM directory_users u WHERE u.person_id = n.person_id)) END
        """;

    /// <summary>The values for a statement that uses <see cref="Names"/>.</summary>
    public DynamicParameters Parameters(Principal? group, object others)
    {
        var parameters = new DynamicParameters(others);
        parameters.Add("group", group?.Text ?? "");
        foreach (var (index, grant) in grants.Index())
            parameters.Add($"grant{index}", grant.TrimEnd('*'));
        return parameters;
    }

    /// <summary>A query for one <c>name</c> of each member.</summary>
    /// <param name="group">Null for everyone who has the approver role.</param>
    public string Names(Principal? group) => group is null ? Approvers() : $"""
        SELECT a.name {byBytes} AS name FROM {Accounts} WHERE {dialect.Contains("a.groups", "@group")} AND {IsAccount}
        UNION ALL
        SELECT n.name FROM directory_groups g JOIN directory_members m ON m.group_id = g.id AND m.removed_at IS NULL
          JOIN directory_users u ON u.id = m.user_id {DirectoryName}
        WHERE {Literal(sources.Directory)}
          AND (g.name = @group{(Guid.TryParseExact(group.Name, "D", out _) ? $" OR {DirectoryAlias} = @group" : "")})
        UNION ALL
        SELECT k.person {byBytes} FROM {Credentials} WHERE {dialect.Contains("k.groups", "@group")} AND {IsCredential}
        """;

    /// <summary>A query for the first <c>@limit</c> groups after <c>@after</c> that begin with <c>@prefix</c>.</summary>
    public string Groups() => $"""
        SELECT name, min(source), CAST(sum(members) AS integer) FROM (
          SELECT g.name, {(int)GroupSource.Scim} AS source, (
            SELECT count(*) FROM directory_members m JOIN directory_users u ON u.id = m.user_id {DirectoryName}
            WHERE m.group_id = g.id AND m.removed_at IS NULL) AS members
          FROM (
            SELECT id, name FROM directory_groups WHERE {Literal(sources.Directory)} AND {IsListed("name")} ORDER BY name LIMIT @limit) g
          UNION ALL
          SELECT l.name, {(int)GroupSource.Local}, 0 FROM local_groups l WHERE {Literal(sources.LocalAccounts)} AND {IsListed("l.name")}
          UNION ALL
          SELECT item.value {byBytes}, {(int)GroupSource.Local}, 1 FROM {Accounts} CROSS JOIN {dialect.Items("a.groups")}
          WHERE {IsListed("item.value")} AND {IsAccount}
          UNION ALL
          SELECT item.value {byBytes}, {(int)GroupSource.Token}, 1 FROM {Credentials} CROSS JOIN {dialect.Items("k.groups")}
          WHERE {IsListed("item.value")} AND {IsCredential}) known
        GROUP BY name ORDER BY name LIMIT @limit
        """;

    public static string StartsWith(string text, string prefix) => $"substr({text}, 1, length({prefix})) = {prefix}";

    private string Approvers() => $"""
        SELECT a.name {byBytes} AS name FROM {Accounts}
        WHERE ({HasRole("a")} OR {IsGranted("a.name")} OR {HasGrantedGroup("a")}) AND {IsAccount}
        UNION ALL
        SELECT n.name FROM directory_users u {DirectoryName}
        WHERE {Literal(sources.Directory)} AND (
          EXISTS (SELECT 1 FROM known_people k WHERE k.person = {RecordOf("u")} AND {HasRole("k")}) OR {HasGrantedName()}
          OR {Literal(grants.Count > 0)} AND EXISTS (
            SELECT 1 FROM directory_members m JOIN directory_groups g ON g.id = m.group_id
            WHERE m.user_id = u.id AND m.removed_at IS NULL AND ({IsGranted("g.name")} OR {IsGranted(DirectoryAlias)})))
        UNION ALL
        SELECT k.person {byBytes} FROM {Credentials}
        WHERE ({HasRole("k")} OR {IsGranted("k.person")} OR {HasGrantedName()} OR {HasGrantedGroup("k")}) AND {IsCredential}
        """;

    private string IsListed(string group) => $"{group} {byBytes} > @after AND {StartsWith(group, "@prefix")}";

    private static string HasRole(string table) => $"({table}.roles & {(int)Roles.Approver}) <> 0";

    private string HasGrantedName() => grants.Count == 0
        ? "false"
        : $"EXISTS (SELECT 1 FROM person_names o WHERE o.person_id = n.person_id AND o.until IS NULL AND {IsGranted("o.name")})";

    private string HasGrantedGroup(string table) =>
        grants.Count == 0 ? "false" : $"EXISTS (SELECT 1 FROM {dialect.Items(table + ".groups")} WHERE {IsGranted("item.value")})";

    private string IsGranted(string name)
    {
        var matches = grants.Select((grant, index) => grant.EndsWith('*') ? StartsWith(name, $"@grant{index}") : $"{name} = @grant{index}");
        return $"({string.Join(" OR ", matches.DefaultIfEmpty("false"))})";
    }

    private static string RecordOf(string table) => $"'{PersonKeys.Prefix}' || CAST({table}.person_id AS text)";

    private static string Literal(bool value) => value ? "true" : "false";
}
