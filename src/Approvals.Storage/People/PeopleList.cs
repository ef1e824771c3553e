using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

internal sealed class PeopleList(SqlDatabase database) : IPeopleList
{
    private readonly string position = database.Dialect.Either("strpos", "instr");

    private readonly string byBytes = database.Dialect.Either("COLLATE \"C\"", "");

    public Task<IReadOnlyList<ListedPerson>> ListAsync(string search, string after, int limit, CancellationToken cancellationToken) => database.Lists.QueryAsync(
        $"""
        SELECT name, display_name, source, logins FROM (
          SELECT coalesce(a.name, min(CASE WHEN h.name = d.name THEN h.name END), min(h.name)) {byBytes} AS name, p.display_name,
            CASE WHEN a.name IS NOT NULL THEN {(int)PersonSource.Local} WHEN count(d.name) > 0 THEN {(int)PersonSource.Scim}
              WHEN EXISTS (SELECT 1 FROM person_subjects s WHERE s.person_id = p.id AND s.issuer <> '') THEN {(int)PersonSource.Sso}
              WHEN p.left_at IS NOT NULL THEN {(int)PersonSource.Scim} ELSE {(int)PersonSource.Token} END AS source,
            {PersonRows.Logins} AS logins
          FROM people p JOIN name_holders h ON h.person_id = p.id
            LEFT JOIN local_accounts a ON a.person_id = p.id LEFT JOIN directory_users d ON d.person_id = p.id
          GROUP BY p.id, a.name HAVING max({position}(substr(h.name, 6), @search)) > 0 OR {position}(lower(p.display_name), @search) > 0
          UNION ALL
          SELECT k.person {byBytes}, NULL, {(int)PersonSource.Token}, NULL FROM known_people k
          WHERE k.person LIKE 'user:%' AND {position}(substr(k.person, 6), @search) > 0 AND NOT EXISTS (SELECT 1 FROM person_names n WHERE n.name = k.person)) everyone
        WHERE name > @after ORDER BY name LIMIT @limit
        """,
        new { search, after, limit },
        row => new ListedPerson(Principal.Parse(row.GetString(0)), row.TextOrNull(1), (PersonSource)row.GetInt32(2))
        {
            Logins = PersonRows.ParseLogins(row.TextOrNull(3)),
        },
        cancellationToken);
}
