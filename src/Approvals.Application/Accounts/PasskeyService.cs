using Approvals.Application.Access;
using Approvals.Domain.Principals;

namespace Approvals.Application.Accounts;

/// <summary>
/// Changes a user's own passkeys. An account has either passkeys or a password, so nothing can accept the password of a user who has a
/// passkey. Each method takes the password ID of the user's session. Callers check the sign-in's age, the name and the new password first.
/// </summary>
public sealed class PasskeyService(IPasskeyStore store, AccessCache cache, AccountMailQueue mail)
{
    private static readonly PasskeyResult Outdated = new("Your passkeys or password have changed. Reload the page and try again.");

    public async Task<PasskeyResult> AddAsync(Principal name, Guid passwordId, Passkey passkey, CancellationToken cancellationToken)
    {
        if (await FindAsync(name, passwordId, cancellationToken) is not { } account)
            return Outdated;
        if (account.Passkeys.Count >= Passkey.MaxPerAccount)
            return new($"You can have at most {Passkey.MaxPerAccount} passkeys. Remove one first.");
        if (await store.FindByPasskeyAsync(passkey.Id, cancellationToken) is not null)
            return new("This passkey has already been added.");
        Guid? newPasswordId = account.Passkeys.Count == 0 ? Guid.NewGuid() : null;
        // Closing the page must not prevent the email about a committed change.
        if (!await store.AddAsync(account, passkey, newPasswordId, CancellationToken.None))
            return Outdated;
        return await FinishAsync(name, CredentialChange.PasskeyAdded, newPasswordId);
    }

    public async Task<PasskeyResult> RenameAsync(
        Principal name, Guid passwordId, string id, string newName, CancellationToken cancellationToken)
    {
        var account = await FindAsync(name, passwordId, cancellationToken);
        if (account?.Passkeys.FirstOrDefault(passkey => passkey.Id == id) is not { } current)
            return Outdated;
        if (current.Name == newName)
            return new(Error: null);
        if (!await store.RenameAsync(account, id, newName, CancellationToken.None))
            return Outdated;
        return await FinishAsync(name, CredentialChange.PasskeyRenamed, newPasswordId: null);
    }

    /// <param name="password">Replaces the last passkey. It is ignored while other passkeys remain.</param>
    public async Task<PasskeyResult> RemoveAsync(
        Principal name, Guid passwordId, string id, StoredPassword? password, CancellationToken cancellationToken)
    {
        var account = await FindAsync(name, passwordId, cancellationToken);
        if (account?.Passkeys.Any(passkey => passkey.Id == id) != true)
            return Outdated;
        var isLast = account.Passkeys.Count == 1;
        if (isLast && password is null)
            return new("This is your last passkey. Choose a new password to remove it.");
        var replacement = isLast ? password : null;
        if (!await store.RemoveAsync(account, id, replacement, CancellationToken.None))
            return Outdated;
        return await FinishAsync(name, isLast ? CredentialChange.LastPasskeyRemoved : CredentialChange.PasskeyRemoved, replacement?.Id);
    }

    private async Task<PasskeyAccount?> FindAsync(Principal name, Guid passwordId, CancellationToken cancellationToken)
    {
        var account = await store.FindAsync(name, cancellationToken);
        return account?.PasswordId == passwordId ? account : null;
    }

    private async Task<PasskeyResult> FinishAsync(Principal name, CredentialChange change, Guid? newPasswordId)
    {
        mail.AddChangeAlert(name, change);
        await cache.CommittedAsync();
        return new(null, newPasswordId);
    }
}
