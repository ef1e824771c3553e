using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Domain.Principals;
using Approvals.Host.Api;

namespace Approvals.Host.Auth.Sessions;

/// <summary>
/// Ends for an operator everything by which a person is known here: sessions, tokens, the streams that were opened with them, and the rights in channels
/// without a credential. The person has to sign in again, or to show a newer token.
/// </summary>
public sealed class PersonSignOut(EndedSessions sessions, ICurrentRights newest, PersonDirectory people, IApiKeyStore keys, ILogger<PersonSignOut> log)
{
    /// <param name="key">The scope of the idempotency key. A repeat with the same key ends nothing more. Null: without a key.</param>
    public async Task<PersonSignOutView> RunAsync(Principal person, Caller caller, string? key, CancellationToken cancellationToken)
    {
        var until = DateTimeOffset.MinValue;
        // Under each name, because credentials have only one of them.
        foreach (var name in (await people.FindAsync(person, cancellationToken))?.NamesNow.Prepend(person).Distinct() ?? [person])
        {
            until = await sessions.SignOutAsync(name, key);
            // In whole seconds, as all times of issue are compared.
            newest.Record(new Identity(name, [], Roles.None) { AsOf = DateTimeOffset.FromUnixTimeSeconds(until.ToUnixTimeSeconds()) }, until);
        }

        log.LogInformation("{Operator} signed {Person} out of all sessions", caller.Name.Text, person.Text);
        return new PersonSignOutView(person, until, [.. (await keys.CreatedByAsync(person, cancellationToken)).Select(KeyView.Of)]);
    }
}
