using System.Data.Common;
using Approvals.Application.Access;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.People;
using Approvals.Storage.Preferences;

namespace Approvals.Storage.Access;

internal sealed class AccessStore(SqlDatabase database) : IAccessStore
{
    private readonly SqlDialect dialect = database.Dialect;

    public async Task<IReadOnlyDictionary<AccessScope, string>> ReadTokensAsync(CancellationToken cancellationToken)
    {
        var tokens = (await database.Background.QueryAsync(
            "SELECT scope, token FROM access_versions", null, row => (row.GetString(0), row.GetString(1)), cancellationToken)).ToDictionary(StringComparer.Ordinal);
        // A newer version may have added scopes.
        return Enum.GetValues<AccessScope>().ToDictionary(scope => scope, scope => tokens[EnumNames.Of(scope)]);
    }

    public Task<Versioned<OutOfOfficeRules>> LoadOutOfOfficeAsync(bool approversOnly, CancellationToken cancellationToken) => database.Background.SnapshotAsync(
        async connection =>
        {
            var (token, periods) = await ReadPeriodsAsync(connection, approversOnly, cancellationToken);
            return new Versioned<OutOfOfficeRules>(token, new OutOfOfficeRules(periods, await ReadPeopleAsync(connection, periods, cancellationToken)));
        },
        cancellationToken);

    private async Task<Versioned<Dictionary<Principal, OutOfOfficePeriod>>> ReadPeriodsAsync(DbConnection connection, bool approversOnly, CancellationToken cancellationToken)
    {
        var rows = await connection.QueryAsync(
            $"""
            SELECT v.token, away.principal, away.preferences FROM access_versions v LEFT JOIN (
              SELECT principal, preferences
              FROM user_preferences LEFT JOIN known_people ON person = principal LEFT JOIN signed_out_people ON person_digest = {dialect.Sha256("principal")}
                LEFT JOIN local_accounts a ON a.name = principal
              WHERE away_until > {dialect.Either("now()", "clock_timestamp()")} AND (@role = 0 OR (
                coalesce(a.roles, known_people.roles, @role) & @role <> 0 AND (signed_out_at IS NULL OR signed_out_at < coalesce(a.signed_in_at, issued_at, as_of))))
                AND NOT EXISTS (SELECT 1 FROM people p WHERE p.id = {PersonRows.HolderOf("principal")} AND p.left_at IS NOT NULL)) away ON true
            WHERE v.scope = 'people'
            """,
            new { role = approversOnly ? (int)Roles.Approver : 0 },
            row => (Token: row.GetString(0), Name: row.TextOrNull(1), Preferences: row.TextOrNull(2)), cancellationToken);
        var periods = new Dictionary<Principal, OutOfOfficePeriod>();
        foreach (var (_, name, preferences) in rows)
        {
            // One damaged row must not stop the refresh, because revocations depend on it.
            if (Principal.TryParse(name, out var user) && PreferencesText.TryRead(preferences!)?.OutOfOffice is { } period)
                periods[user] = period;
        }

        return new(rows[0].Token, periods);
    }

    private async Task<Dictionary<Principal, Person>> ReadPeopleAsync(DbConnection connection, Dictionary<Principal, OutOfOfficePeriod> periods, CancellationToken cancellationToken)
    {
        var names = periods.SelectMany(away => new[] { away.Key.Text, away.Value.DelegatePrincipal?.Text }).OfType<string>().Distinct(StringComparer.Ordinal).ToArray();
        var rows = names.Length == 0 ? [] : await connection.QueryAsync(
            $"SELECT {PersonRows.Columns}, item.value FROM {dialect.Items("@names")} JOIN people p ON p.id = {PersonRows.HolderOf("item.value")} {PersonRows.JoinNames}",
            new { names }, row => (Name: Principal.Parse(row.GetString(PersonRows.ColumnCount)), Row: PersonRows.Read(row)), cancellationToken);
        return rows.GroupBy(found => found.Name, found => found.Row).ToDictionary(holder => holder.Key, holder => PersonRows.ToPeople(holder).Single());
    }
}
