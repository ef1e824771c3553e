using Approvals.Application.Changes;
using Approvals.Application.OutOfOffice;
using Approvals.Application.People;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Application.Preferences;

/// <summary>
/// Stores preferences and updates the out-of-office cache, so that an out-of-office period applies to the very next approval of a shard on this node.
/// </summary>
public sealed class PreferenceService(IPreferenceStore store, OutOfOfficeCache outOfOffice, PersonDirectory people, IReconcileSignals signals)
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

    /// <summary>Stops the out-of-office rule of a deactivated user immediately on this node, and signals the other nodes. Call it after the commit.</summary>
    public void OnDeactivated(IEnumerable<Principal> names)
    {
        foreach (var name in names)
            outOfOffice.Set(name, null);
        signals.OnChanged(OutOfOfficeCache.Name);
    }

    /// <param name="storedUnder">The name under which the preferences are stored already; null if there is none.</param>
    private async Task ApplyAsync(Caller caller, PersonalPreferences preferences, Principal? storedUnder, CancellationToken cancellationToken)
    {
        var standIn = preferences.OutOfOffice?.DelegatePrincipal is { } named ? await people.FindAsync(named, cancellationToken) : null;
        // Under each name, because whoever needs them knows only the one that a request names.
        foreach (var name in caller.Person?.NamesNow ?? [caller.Self])
        {
            if (name != storedUnder)
                await store.PutAsync(name, preferences, cancellationToken);
            // Without the role the caller may have no vote to delegate. Whether that is so is found out when the cache is refreshed.
            outOfOffice.Set(name, caller.Is(Roles.Approver) ? preferences.OutOfOffice : null, standIn);
        }

        signals.OnChanged(OutOfOfficeCache.Name);
    }
}
