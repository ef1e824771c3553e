using System.Data.Common;
using Approvals.Application.Callers;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.Preferences;

namespace Approvals.Storage.Tests.Support;

/// <summary>Runs the statements with which version 0.1.0 reads and writes permissions and preferences by name. Do not change them.</summary>
internal sealed class NameKeyedNode(SqlDatabase database)
{
    private const string Columns = "person, groups, roles, as_of, is_dated, coalesce(issued_at, as_of)";

    private const string SeenColumns =
        "person text, groups text[], roles smallint, as_of timestamptz, is_dated boolean, issued_at timestamptz, is_change boolean, is_seen boolean";

    private readonly SqlDialect dialect = database.Dialect;

    public async Task<PersonalPreferences> FindPreferencesAsync(Principal person) => await database.Requests.QuerySingleOrDefaultAsync(
        "SELECT preferences FROM user_preferences WHERE principal = @Text", person, row => PreferencesText.Read(row.GetString(0)), default) ?? PersonalPreferences.None;

    public Task PutPreferencesAsync(Principal person, PersonalPreferences preferences) => database.Requests.ExecuteAsync(
        """
        INSERT INTO user_preferences (principal, preferences, updated_at, away_until) VALUES (@principal, @text, clock_timestamp(), @awayUntil)
        ON CONFLICT (principal) DO UPDATE SET preferences = excluded.preferences, updated_at = excluded.updated_at, away_until = excluded.away_until
        """,
        new { principal = person.Text, text = PreferencesText.Of(preferences), awayUntil = preferences.OutOfOffice?.To }, default);

    public Task<IReadOnlyList<Principal>> FindOutOfOfficeAsync() => database.Background.QueryAsync(
        $"""
        SELECT principal, preferences
        FROM user_preferences LEFT JOIN known_people ON person = principal LEFT JOIN signed_out_people ON person_digest = {dialect.Sha256("principal")}
        WHERE away_until > clock_timestamp() AND (@role = 0 OR (
          coalesce(roles, @role) & @role <> 0 AND (signed_out_at IS NULL OR signed_out_at < coalesce(issued_at, as_of))))
        """,
        new { role = (int)Roles.Approver }, row => Principal.Parse(row.GetString(0)), default);

    public Task<KnownRights?> FindRightsAsync(Principal person) => database.Requests.QuerySingleOrDefaultAsync(
        $"""
        SELECT {Columns}, clock_timestamp() - seen_at, signed_out_at
        FROM (SELECT 1) asked LEFT JOIN known_people ON person = @Text LEFT JOIN signed_out_people ON person_digest = @digest
        WHERE person IS NOT NULL OR signed_out_at IS NOT NULL
        """,
        new { person.Text, digest = SignOuts.DigestOf(person) }, row => row.IsDBNull(0) ? null : RightsOf(row), default);

    public async Task<IEnumerable<Principal>> ChangedAsync() => (await database.Background.QueryAsync(
        $"SELECT {Columns}, now.at FROM (SELECT clock_timestamp() AS at) now LEFT JOIN known_people ON changed_at >= @since", new { since = DateTimeOffset.UnixEpoch },
        row => row.IsDBNull(0) ? null : Principal.Parse(row.GetString(0)), default)).OfType<Principal>();

    public Task RecordAsync(Principal person, KnownRights shown) => database.Background.TransactionAsync(
        async connection =>
        {
            var locked = await connection.QueryAsync(
                $"""
                INSERT INTO known_people (person, groups, roles, as_of, is_dated, seen_at)
                SELECT value, @none, 0, @Never, false, clock_timestamp() FROM {dialect.Items("@names")}
                WHERE true ORDER BY value ON CONFLICT (person) DO NOTHING;
                SELECT {Columns} FROM known_people WHERE person {dialect.In("@names")} ORDER BY person {dialect.Lock("FOR UPDATE")}
                """,
                new { names = new[] { person.Text }, none = Array.Empty<string>(), Never = DateTimeOffset.MinValue }, RightsOf, default);
            var before = locked[0].AsOf == DateTimeOffset.MinValue ? null : locked[0];
            var after = KnownRights.Newest(before, shown);
            var written = new
            {
                Person = person.Text,
                Groups = after.Groups.Select(group => group.Text).Order(StringComparer.Ordinal),
                Roles = (int)after.Roles,
                after.AsOf,
                after.IsDated,
                after.IssuedAt,
                IsChange = before is not null && !before.HasSameRightsAs(after),
                IsSeen = shown.AsOf == after.AsOf,
            };
            return await connection.ExecuteAsync(
                $"""
                UPDATE known_people SET groups = seen.groups, roles = seen.roles, as_of = seen.as_of, is_dated = seen.is_dated, issued_at = seen.issued_at,
                  seen_at = CASE WHEN seen.is_seen THEN clock_timestamp() ELSE seen_at END,
                  changed_at = CASE WHEN seen.is_change THEN clock_timestamp() ELSE changed_at END
                FROM {dialect.Rows("@seen", "seen", SeenColumns)}
                WHERE known_people.person = seen.person
                """,
                new { seen = RowsParameter.Of([written]) }, default);
        },
        default);

    public Task EraseAsync(Principal person) => database.Requests.ExecuteAsync(
        """
        DELETE FROM user_preferences WHERE principal = @person;
        DELETE FROM known_people WHERE person = @person
        """,
        new { person = person.Text }, default);

    private static KnownRights RightsOf(DbDataReader row) =>
        new(row.Texts(1).Select(Principal.Parse).ToHashSet(), (Roles)row.GetInt32(2), row.Time(3), row.GetBoolean(4)) { IssuedAt = row.Time(5) };
}
