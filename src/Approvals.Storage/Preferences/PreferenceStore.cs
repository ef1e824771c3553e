using System.Data.Common;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Preferences;

/// <summary>Stores one record for each user, under the keys that <see cref="PersonKeys"/> describes.</summary>
internal sealed class PreferenceStore(SqlDatabase database) : IPreferenceStore, IPreferenceReader
{
    private readonly SqlDialect dialect = database.Dialect;

    public Task<PersonalPreferences> FindAsync(UserKey user, CancellationToken cancellationToken) =>
        database.Requests.ReadAsync(connection => FindAsync(connection, user, cancellationToken), cancellationToken);

    public async Task<IReadOnlyDictionary<string, PersonalPreferences>> FindAllAsync(
        IEnumerable<string> users, CancellationToken cancellationToken)
    {
        var rows = await database.Deliveries.QueryAsync(CopiesSql(dialect), new { people = users.ToArray() }, CopyOf, cancellationToken);
        return rows.ToDictionary(StringComparer.Ordinal);
    }

    public async Task<IReadOnlyDictionary<Principal, OutOfOfficePeriod>> FindEndedAbsencesAsync(
        DateTimeOffset since, DateTimeOffset until, CancellationToken cancellationToken)
    {
        var rows = await database.Background.QueryAsync(
            """
            SELECT principal, preferences FROM user_preferences
            WHERE away_until > @since AND away_until <= @until
              AND EXISTS (SELECT 1 FROM approval_requests r WHERE r.status = 'pending' AND r.created_at < away_until)
            """,
            new { since, until }, row => (Name: row.GetString(0), Text: row.GetString(1)), cancellationToken);
        var ended = new Dictionary<Principal, OutOfOfficePeriod>();
        foreach (var (name, text) in rows)
        {
            if (Principal.TryParse(name, out var user) && PreferencesText.TryRead(text)?.OutOfOffice is { } period)
                ended[user] = period;
        }

        return ended;
    }

    /// <summary>Reads the copies under the names in <c>@people</c>.</summary>
    public static string CopiesSql(SqlDialect dialect) =>
        $"SELECT principal, preferences FROM user_preferences WHERE principal {dialect.In("@people")}";

    public static KeyValuePair<string, PersonalPreferences> CopyOf(DbDataReader row) =>
        KeyValuePair.Create(row.GetString(0), PreferencesText.Read(row.GetString(1)));

    public Task PutAsync(UserKey user, PersonalPreferences preferences, CancellationToken cancellationToken) =>
        database.Requests.WriteAsync(connection => WriteAsync(connection, user, preferences, updatedAt: null, cancellationToken), cancellationToken);

    public Task<bool> TryReplaceAsync(UserKey user, PersonalPreferences read, PersonalPreferences preferences, CancellationToken cancellationToken) => database.Requests.TransactionAsync(
        async connection =>
        {
            // Row locks cannot protect a user's first preferences, because no row exists yet.
            await connection.ExecuteAsync($"{dialect.Lock("LOCK TABLE user_preferences IN SHARE ROW EXCLUSIVE MODE;")} SELECT 1", null, cancellationToken);
            // Earlier releases wrote the same preferences as a different text, so the stored text is normalized first.
            var current = PreferencesText.Of(await FindAsync(connection, user, cancellationToken));
            return (current == PreferencesText.Of(read) || current == PreferencesText.Of(preferences))
                && await WriteAsync(connection, user, preferences, updatedAt: null, cancellationToken) > 0;
        },
        cancellationToken);

    /// <summary>Creates the record and the copies that a person lacks after gaining a name.</summary>
    public async Task AddCopiesAsync(DbConnection connection, UserKey user, CancellationToken cancellationToken)
    {
        if (await FindNewestAsync(connection, user, cancellationToken) is { } newest && PreferencesText.TryRead(newest.Text) is { } preferences)
            await WriteAsync(connection, user, preferences, newest.UpdatedAt, cancellationToken);
    }

    private async Task<PersonalPreferences> FindAsync(DbConnection connection, UserKey user, CancellationToken cancellationToken) =>
        await FindNewestAsync(connection, user, cancellationToken) is { } newest ? PreferencesText.Read(newest.Text) : PersonalPreferences.None;

    private async Task<Row?> FindNewestAsync(DbConnection connection, UserKey user, CancellationToken cancellationToken) => (await connection.QueryAsync(
        $"SELECT preferences, updated_at FROM user_preferences WHERE principal {dialect.InQuery(PersonKeys.UserRows)} ORDER BY updated_at DESC, principal LIMIT 1",
        new { name = user.Name.Text, id = user.PersonId }, row => new Row(row.GetString(0), row.Time(1)), cancellationToken)).SingleOrDefault();

    /// <param name="updatedAt">The time of stored preferences that are being copied, which replace only older rows. Null for new preferences.</param>
    private Task<int> WriteAsync(DbConnection connection, UserKey user, PersonalPreferences preferences, DateTimeOffset? updatedAt, CancellationToken cancellationToken) => connection.ExecuteAsync(
        $"""
        INSERT INTO user_preferences (principal, preferences, updated_at, away_until)
        SELECT row_key, @text, coalesce(@updatedAt, (SELECT clock_timestamp())),
          CASE WHEN row_key NOT LIKE '{PersonKeys.Prefix}%' THEN {dialect.Either("CAST(@awayUntil AS timestamptz)", "@awayUntil")} END
        FROM ({PersonKeys.UserRows}) wanted WHERE true ORDER BY row_key
        ON CONFLICT (principal) DO UPDATE SET preferences = excluded.preferences, updated_at = excluded.updated_at, away_until = excluded.away_until
        WHERE coalesce(user_preferences.updated_at < @updatedAt, true)
        """,
        new { name = user.Name.Text, id = user.PersonId, text = PreferencesText.Of(preferences), updatedAt, awayUntil = preferences.OutOfOffice?.To }, cancellationToken);

    private sealed record Row(string Text, DateTimeOffset UpdatedAt);
}
