using Approvals.Application.Preferences;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Preferences;

internal sealed class PreferenceStore(SqlDatabase database) : IPreferenceStore
{
    private const string Select = "SELECT preferences FROM user_preferences WHERE principal = @Text";

    private const string Upsert = """
        INSERT INTO user_preferences (principal, preferences, updated_at, away_until) VALUES (@principal, @text, clock_timestamp(), @awayUntil)
        ON CONFLICT (principal) DO UPDATE SET preferences = excluded.preferences, updated_at = excluded.updated_at, away_until = excluded.away_until
        """;

    public async Task<PersonalPreferences> FindAsync(Principal person, CancellationToken cancellationToken) => await database.Requests.QuerySingleOrDefaultAsync(
        Select, person, row => PreferencesText.Read(row.GetString(0)), cancellationToken)
        ?? PersonalPreferences.None;

    public Task PutAsync(Principal person, PersonalPreferences preferences, CancellationToken cancellationToken) => database.Requests.ExecuteAsync(
        Upsert, new { principal = person.Text, text = PreferencesText.Of(preferences), awayUntil = preferences.OutOfOffice?.To }, cancellationToken);

    public async Task<bool> TryReplaceAsync(Principal person, PersonalPreferences read, PersonalPreferences preferences, CancellationToken cancellationToken)
    {
        var text = PreferencesText.Of(preferences);
        // Because earlier releases wrote the same preferences as another text, we compare them here, and give the statement the text that is stored.
        var stored = await database.Requests.QuerySingleOrDefaultAsync(Select, person, row => row.GetString(0), cancellationToken) ?? PreferencesText.Of(PersonalPreferences.None);
        var current = PreferencesText.Of(PreferencesText.Read(stored));
        if (current != PreferencesText.Of(read) && current != text)
            return false;
        return await database.Requests.ExecuteAsync(
            $"{Upsert} WHERE user_preferences.preferences IN (@stored, @text)",
            new { principal = person.Text, text, awayUntil = preferences.OutOfOffice?.To, stored }, cancellationToken) > 0;
    }
}
