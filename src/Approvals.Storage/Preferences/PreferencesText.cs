using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Preferences;

namespace Approvals.Storage.Preferences;

/// <summary>The format of stored preferences, which is the same JSON as in the API.</summary>
internal static class PreferencesText
{
    public static string Of(PersonalPreferences preferences) => JsonSerializer.Serialize(preferences, DomainJson.Compact.PersonalPreferences);

    public static PersonalPreferences Read(string text) => JsonSerializer.Deserialize(text, DomainJson.Compact.PersonalPreferences) ?? PersonalPreferences.None;

    /// <summary>Returns null for a damaged value.</summary>
    public static PersonalPreferences? TryRead(string text)
    {
        try
        {
            return Read(text);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
