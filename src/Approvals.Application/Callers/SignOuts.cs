using System.Security.Cryptography;
using System.Text;
using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.Callers;

/// <summary>Revokes all of a user's sessions and tokens, and the permissions that the user has in Slack and email links.</summary>
public sealed class SignOuts(IEndedSessionStore store, PersonDirectory people, CredentialRecorder recorder)
{
    /// <summary>Sign-outs are stored by this digest, so that an erased user stays signed out.</summary>
    public static string DigestOf(Principal name) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name.Text)));

    /// <summary>The empty permissions that a sign-out records. Like a token's issue time, their time has whole seconds.</summary>
    public static KnownRights RightsAfter(DateTimeOffset signedOutAt) =>
        new(new HashSet<Principal>(), Roles.None, DateTimeOffset.FromUnixTimeSeconds(signedOutAt.ToUnixTimeSeconds()), IsDated: true);

    /// <param name="key">The scope of the idempotency key, or null. A retry with the same key revokes nothing more.</param>
    /// <returns>The database time up to which credentials are revoked.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable, so the outcome is unknown.</exception>
    public async Task<DateTimeOffset> SignOutAsync(Principal user, string? key, CancellationToken cancellationToken)
    {
        var person = (await people.ReadAsync(new PersonQuery(user), cancellationToken)).Person;
        var until = DateTimeOffset.MinValue;
        // Each credential has only one of the names. The writes are not canceled with the request, so that all names are signed out.
        foreach (var name in person?.NamesNow.Prepend(user).Distinct() ?? [user])
            until = await store.SignOutAsync(DigestOf(name), key, CancellationToken.None);
        await recorder.CommitAsync(new UserKey(user, person?.Id), RightsAfter(until));
        return until;
    }
}
