using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

internal sealed class KnownMembers(SqlDatabase database) : IKnownMembers
{
    public async Task<long> CountAsync(IReadOnlyList<Principal> principals, CancellationToken cancellationToken)
    {
        var dialect = database.Dialect;
        var isNamed = dialect.In("@names");
        var isAnyone = principals.Count == 0 ? "true" : "false";
        // The directory's groups replace those of a credential, so a credential's groups count only for users outside the directory.
        var counts = await database.Lists.QueryAsync(
            $"""
            SELECT count(DISTINCT coalesce(CAST(p.id AS text), members.name)) FROM (
              SELECT u.name FROM directory_users u
              WHERE u.is_active AND ({isAnyone} OR u.name {isNamed} OR u.id IN (
                SELECT m.user_id FROM directory_members m JOIN directory_groups g ON g.id = m.group_id
                WHERE m.removed_at IS NULL AND (g.name {isNamed} OR 'group:' || lower(g.external_id) {isNamed})))
              UNION
              SELECT a.name FROM local_accounts a WHERE a.password_hash IS NOT NULL AND ({isAnyone} OR a.name {isNamed} OR {HasGroup("a")})
              UNION
              SELECT k.person FROM known_people k
              WHERE k.person LIKE 'user:%' AND NOT EXISTS (SELECT 1 FROM local_accounts a WHERE a.name = k.person)
                AND ({isAnyone} OR k.person {isNamed} OR {HasGroup("k")} AND NOT EXISTS (SELECT 1 FROM directory_users u WHERE u.name = k.person))
              UNION
              SELECT n.name FROM person_names n WHERE n.until IS NULL AND n.name {isNamed} AND NOT EXISTS (SELECT 1 FROM local_accounts a WHERE a.person_id = n.person_id)
            ) members
            LEFT JOIN name_holders h ON h.name = members.name LEFT JOIN people p ON p.id = h.person_id
            WHERE p.left_at IS NULL
            """,
            new { names = principals.Select(principal => principal.Text).ToArray() }, row => row.GetInt64(0), cancellationToken);
        return counts[0];

        string HasGroup(string table) => $"EXISTS (SELECT 1 FROM {dialect.Items(table + ".groups")} WHERE item.value {isNamed})";
    }
}
