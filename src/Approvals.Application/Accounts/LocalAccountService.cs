using Approvals.Application.Access;
using Approvals.Application.Administration;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Accounts;

/// <summary>Edits, unlocks and deactivates local accounts. Operators cannot lock themselves out, so one operator always remains.</summary>
public sealed class LocalAccountService(
    ILocalAccountStore store, AccessCache cache, IProtectedCalls calls, ILogger<LocalAccountService> log)
{
    /// <returns>Why nothing was changed, or null on success.</returns>
    public Task<string?> EditAsync(LocalAccount edited, Caller caller, CancellationToken cancellationToken) =>
        EditAsync(edited, group: null, caller, cancellationToken);

    /// <param name="group">See <see cref="ILocalAccountStore.EditAsync"/>.</param>
    /// <returns>Why nothing was changed, or null on success.</returns>
    public async Task<string?> EditAsync(LocalAccount edited, Principal? group, Caller caller, CancellationToken cancellationToken)
    {
        if (caller.Is(edited.Name) && !edited.Roles.HasFlag(Roles.Operator))
            return "You can't remove your own operator role. Ask another operator.";
        if (!await calls.RunAsync(caller, call => store.EditAsync(edited, group, call, cancellationToken), cancellationToken))
            return "Someone else changed this account after you opened the page. Review the current values and save again.";
        await cache.CommittedAsync();
        log.LogInformation(
            "{Operator} gave {User} the roles {Roles} and the groups {Groups}", caller.Name.Text, edited.Name.Text, edited.Roles, edited.Groups.Select(group => group.Name));
        return null;
    }

    /// <returns>Why nothing was changed, or null on success.</returns>
    public async Task<string?> DeactivateAsync(Principal name, Caller caller, CancellationToken cancellationToken)
    {
        if (caller.Is(name))
            return "You can't deactivate your own account. Ask another operator.";
        await store.DeactivateAsync(name, AdminCall.Of(caller), cancellationToken);
        await cache.CommittedAsync();
        log.LogInformation("{Operator} deactivated {User}", caller.Name.Text, name.Text);
        return null;
    }

    /// <inheritdoc cref="ILocalAccountStore.UnlockAsync"/>
    public async Task<bool> UnlockAsync(Principal name, Caller caller, CancellationToken cancellationToken)
    {
        if (!await store.UnlockAsync(name, AdminCall.Of(caller), cancellationToken))
            return false;
        log.LogInformation("{Operator} unlocked {User}", caller.Name.Text, name.Text);
        return true;
    }
}
