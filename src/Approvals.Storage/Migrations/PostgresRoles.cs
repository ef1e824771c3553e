using System.Text.RegularExpressions;
using Approvals.Application.Maintenance;

namespace Approvals.Storage.Migrations;

/// <summary>Asks PostgreSQL for effective privileges, which include those of columns, group roles and <c>pg_read_all_data</c>.</summary>
internal sealed partial class PostgresRoles(SqlDatabase database) : IDatabaseRoles
{
    /// <summary>PUBLIC has the OID 0. Access that PUBLIC has is not repeated for each role.</summary>
    private const string Sql = """
        WITH roles AS (
          SELECT oid, rolname FROM pg_roles WHERE NOT rolsuper AND rolname !~ '^pg_' AND rolname NOT IN (current_user, session_user)
          UNION ALL SELECT 0, 'public'),
        pairs AS (
          SELECT r.oid AS role_id, r.rolname, t.oid AS table_id, t.relname,
            CASE WHEN r.oid = 0 THEN false ELSE pg_has_role(r.oid, t.relowner, 'MEMBER') END AS is_member,
            has_schema_privilege(r.rolname, t.relnamespace, 'USAGE') AS has_usage
          FROM pg_class t JOIN roles r ON r.oid <> t.relowner
          WHERE t.oid IN (SELECT to_regclass(name) FROM unnest(@tables) AS name)),
        granted AS (
          SELECT role_id, rolname, table_id, 'Writes' AS access FROM pairs
          WHERE has_usage AND NOT is_member AND (has_table_privilege(rolname, table_id, 'DELETE, TRUNCATE, TRIGGER')
            OR has_any_column_privilege(rolname, table_id, 'INSERT, UPDATE'))
          UNION ALL
          SELECT role_id, rolname, table_id, 'ReadsSecrets' FROM pairs
          WHERE has_usage AND NOT is_member AND relname = ANY(@secrets) AND has_any_column_privilege(rolname, table_id, 'SELECT')),
        found AS (
          SELECT role_id, rolname, access FROM granted
          WHERE role_id = 0 OR (table_id, access) NOT IN (SELECT table_id, access FROM granted WHERE role_id = 0)
          UNION
          SELECT role_id, rolname, 'ActsAsOwner' FROM pairs WHERE is_member
          UNION
          SELECT r.oid, r.rolname, CASE WHEN a.privilege_type = 'SELECT' THEN 'ReadsNewTables' ELSE 'WritesNewTables' END
          FROM pg_default_acl d CROSS JOIN aclexplode(d.defaclacl) a JOIN roles r ON r.oid = a.grantee
          WHERE d.defaclobjtype = 'r' AND pg_get_userbyid(d.defaclrole) = current_user
            AND (d.defaclnamespace = 0 OR d.defaclnamespace = (SELECT oid FROM pg_namespace WHERE nspname = current_schema()))
            AND a.privilege_type IN ('SELECT', 'INSERT', 'UPDATE', 'DELETE', 'TRUNCATE', 'TRIGGER'))
        SELECT access, CASE WHEN role_id = 0 THEN 'PUBLIC' ELSE quote_ident(rolname) END FROM found ORDER BY role_id <> 0, rolname
        """;

    /// <summary>The tables with keys, sessions, or the hashes of passwords and tokens.</summary>
    private static readonly string[] Secrets =
    [
        "api_keys", "confirm_tokens", "data_protection_keys", "device_codes", "invitations", "local_accounts", "recovery_links",
        "secret_settings", "session_renewals", "sessions", "signing_keys", "token_keys",
    ];

    public async Task<ILookup<RoleAccess, string>> FindOthersAsync(CancellationToken cancellationToken)
    {
        // The schema can also hold the tables of other applications.
        var tables = Migration.Of(database.Dialect, "Migrations")
            .SelectMany(migration => CreatedTable().Matches(migration.Sql))
            .Select(match => match.Groups["name"].Value)
            .Append("schema_migrations")
            .ToArray();
        var rows = await database.Background.QueryAsync(
            Sql, new { tables, secrets = Secrets },
            row => (Access: Enum.Parse<RoleAccess>(row.GetString(0)), Role: row.GetString(1)), cancellationToken);
        return rows.ToLookup(row => row.Access, row => row.Role);
    }

    [GeneratedRegex(@"CREATE (TABLE|VIEW) (IF NOT EXISTS )?(?<name>\w+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CreatedTable();
}
