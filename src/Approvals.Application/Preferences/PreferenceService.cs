using Approvals.Application.Access;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Application.Preferences;

/// <summary>Stores preferences, and refreshes the access cache so that an out-of-office period applies to the next approval on this node.</summary>
public sealed class PreferenceService(IPreferenceStore store, AccessCache cache)
{
    /// <summary>Replaces all preferences of the caller.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public Task PutAsync(Caller caller, PersonalPreferences preferences, CancellationToken cancellationToken) =>
        ApplyAsync(caller, preferences, storedUnder: null, cancellationToken);

    /// <summary>Replaces all preferences of the caller, if they are still those that were read.</summary>
    /// <returns>False if others were stored meanwhile. Then nothing has changed.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public async Task<bool> TryReplaceAsync(Caller caller, PersonalPreferences read, PersonalPreferences preferences, CancellationToken cancellationToken)
    {
        if (!await store.TryReplaceAsync(caller.Name, read, preferences, cancellationToken))
            return false;
        await ApplyAsync(caller, preferences, caller.Name, cancellationToken);
        return true;
    }

    /// <param name="storedUnder">The name under which the preferences are stored already; null if there is none.</param>
    private async Task ApplyAsync(Caller caller, PersonalPreferences preferences, Principal? storedUnder, CancellationToken cancellationToken)
    {
        // Under each name, because whoever needs them knows only the one that a request names.
        foreach (var name in (caller.Person?.NamesNow ?? [caller.Self]).Where(name => name != storedUnder))
            await store.PutAsync(name, preferences, cancellationToken);
        await cache.CommittedAsync();
    }
}
