using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Application.Preferences;

/// <summary>Reads the preferences of many users with one query.</summary>
public interface IPreferenceReader
{
    /// <returns>The preferences by principal. Users who have saved none are omitted.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyDictionary<string, PersonalPreferences>> FindAllAsync(IEnumerable<string> users, CancellationToken cancellationToken);

    /// <summary>The absences that ended in a period, by user. It omits those that ended before the oldest pending request began.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyDictionary<Principal, OutOfOfficePeriod>> FindEndedAbsencesAsync(
        DateTimeOffset since, DateTimeOffset until, CancellationToken cancellationToken);
}
