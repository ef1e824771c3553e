using Approvals.Domain.Preferences;

namespace Approvals.Application.Preferences;

/// <summary>Reads the preferences of many users with one query.</summary>
public interface IPreferenceReader
{
    /// <returns>The preferences by principal. Users who have saved none are omitted.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyDictionary<string, PersonalPreferences>> FindAllAsync(IEnumerable<string> users, CancellationToken cancellationToken);
}
