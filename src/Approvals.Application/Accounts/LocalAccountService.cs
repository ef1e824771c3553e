using Approvals.Application.Access;
using Approvals.Application.AdminLog;
using Approvals.Application.People;
using Approvals.Application.Protection;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Accounts;

/// <summary>Edits, unlocks and deactivates local accounts. Operators cannot lock themselves out, so one operator always remains.</summary>
public sealed class LocalAccountService(
    ILocalAccountStore store, ILoginStore loginStore, IMembershipReader members, AccessCache cache,
    IProtectedCalls calls, ILogger<LocalAccountService> log)
{
    private const string Gone = "The account no longer exists.";
    private const string Outdated =
        "Someone else changed this account after you opened the page. Review the current values and save again.";

    /// <param name="edited">The new values, with the version that the operator saw.</param>
    /// <param name="logins">Null keeps the logins.</param>
    /// <returns>Why nothing was changed, or null on success.</returns>
    public Task<string?> EditAsync(
        LocalAccount current, LocalAccount edited, IReadOnlyList<Principal>? logins, Caller caller, CancellationToken cancellationToken) =>
        EditAsync(DifferenceOf(current, edited) with { Logins = logins }, edited.Version, caller, cancellationToken);

    /// <summary>Edits the newest version of the account. After a concurrent change, it starts again.</summary>
    /// <param name="logins">Null keeps the logins.</param>
    /// <returns>Why nothing was changed, or null on success.</returns>
    public async Task<string?> EditNewestAsync(
        Principal name, Func<LocalAccount, LocalAccount> change, IReadOnlyList<Principal>? logins, Caller caller,
        CancellationToken cancellationToken)
    {
        while (await store.FindAsync(name, cancellationToken) is { } current)
        {
            var edit = DifferenceOf(current, change(current)) with { Logins = logins };
            var error = await EditAsync(edit, current.Version, caller, cancellationToken);
            if (error is not Outdated)
                return error;
        }

        return Gone;
    }

    /// <param name="version">The version that the account must have; null for any.</param>
    /// <returns>Why nothing was changed, or null on success.</returns>
    public async Task<string?> EditAsync(ProtectedCall.EditAccount edit, int? version, Caller caller, CancellationToken cancellationToken)
    {
        if (caller.Is(edit.Name) && edit.Roles?.HasFlag(Roles.Operator) == false)
            return "You can't remove your own operator role. Ask another operator.";
        if (await FindManagerErrorAsync(edit.Name, edit.Manager, cancellationToken) is { } error)
            return error;
        if (await FindLoginErrorAsync(edit.Name, edit.Logins, cancellationToken) is { } taken)
            return taken;
        if (!await calls.RunAsync(caller, edit, call => store.EditAsync(edit, version, call, cancellationToken), cancellationToken))
            return await FindLoginErrorAsync(edit.Name, edit.Logins, cancellationToken) ?? (version is null ? Gone : Outdated);

        await cache.CommittedAsync();
        log.LogInformation("{Operator} changed the account of {User}", caller.Name.Text, edit.Name.Text);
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

    /// <param name="user">A person, or a name that is about to be invited.</param>
    /// <param name="logins">Null if the logins stay as they are.</param>
    /// <returns>Null unless another person has one of the logins.</returns>
    public async Task<string?> FindLoginErrorAsync(Principal user, IReadOnlyList<Principal>? logins, CancellationToken cancellationToken)
    {
        if (logins is null)
            return null;
        var taken = await loginStore.CheckAsync(user, logins, cancellationToken) as LoginRefusal.Taken;
        return taken?.Message;
    }

    /// <param name="manager">Null if the user gets no new manager.</param>
    /// <returns>Why the user cannot have this manager, or null.</returns>
    public async Task<string?> FindManagerErrorAsync(Principal user, Principal? manager, CancellationToken cancellationToken)
    {
        if (manager is null)
            return null;
        var found = (await members.FindAsync([manager], cancellationToken)).GetValueOrDefault(manager);
        if (manager == user || found?.Names.Contains(user) == true)
            return "People can't be their own manager. Choose someone else.";
        return found?.Person is null ? $"{manager.Name} isn't an active user. Choose another manager, or invite them first." : null;
    }

    private static ProtectedCall.EditAccount DifferenceOf(LocalAccount current, LocalAccount edited) => new(current.Name)
    {
        DisplayName = edited.DisplayName == current.DisplayName ? null : edited.DisplayName ?? "",
        Roles = edited.Roles == current.Roles ? null : edited.Roles,
        Manager = edited.Manager == current.Manager ? null : edited.Manager,
        RemovesManager = edited.Manager is null && current.Manager is not null,
        Joins = [.. edited.Groups.Except(current.Groups)],
        Leaves = [.. current.Groups.Except(edited.Groups)],
    };
}
