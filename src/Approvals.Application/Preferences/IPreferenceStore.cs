using Approvals.Application.People;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Application.Preferences;

/// <summary>
/// The preferences of people in the database. All methods throw <see cref="Journal.JournalUnavailableException"/> when the database does not answer.
/// </summary>
public interface IPreferenceStore
{
    /// <summary><see cref="PersonalPreferences.None"/> for a person who has set none.</summary>
    Task<PersonalPreferences> FindAsync(UserKey user, CancellationToken cancellationToken);

    Task<PersonalPreferences> FindAsync(Caller caller, CancellationToken cancellationToken) => FindAsync(UserKey.Of(caller), cancellationToken);

    /// <summary>Replaces all preferences of the person.</summary>
    Task PutAsync(UserKey user, PersonalPreferences preferences, CancellationToken cancellationToken);

    /// <summary>Replaces all preferences of the person, if they are still those that were read, or the new ones already.</summary>
    /// <returns>False if somebody has stored others meanwhile.</returns>
    Task<bool> TryReplaceAsync(UserKey user, PersonalPreferences read, PersonalPreferences preferences, CancellationToken cancellationToken);
}
