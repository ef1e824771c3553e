using Approvals.Application.Journal;
using Approvals.Application.People;
using Approvals.Application.Timers;
using Approvals.Domain.Conditions;
using Approvals.Domain.Creation;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.NamedPolicies;

/// <summary>Finds the facts that the conditions of a new request read.</summary>
internal sealed class FactLookup(DatabaseClock clock, ICurrentGroups memberships)
{
    /// <summary>Keeps the facts that a trial supplies in <see cref="Starters.Facts"/>, and adds only a missing time.</summary>
    /// <exception cref="JournalUnavailableException">The database is unavailable.</exception>
    public async Task<CreationFacts> FindAsync(RequestTerms terms, Starters starters, CancellationToken cancellationToken)
    {
        var facts = starters.Facts ?? new CreationFacts(At: null, await FindInitiatorAsync(terms, starters, cancellationToken));
        var now = clock.RequireNow();
        return facts with { At = facts.At ?? now };
    }

    private async Task<InitiatorFacts?> FindInitiatorAsync(RequestTerms terms, Starters starters, CancellationToken cancellationToken)
    {
        var caller = starters.Requester;
        var person = caller.Self.IsUser ? caller.Person : starters.Initiator;
        if (starters.VerifiedUser is not { } user || person is { IsActive: false })
            return null;
        var groups = terms.GroupConditions().Any() ? await FindGroupsAsync(caller, user, cancellationToken) : null;
        return new InitiatorFacts(user, groups?.ToList()) { OtherNames = person?.NamesNow.Where(name => name != user).ToList() };
    }

    private async Task<IReadOnlyCollection<Principal>?> FindGroupsAsync(Caller caller, Principal user, CancellationToken cancellationToken)
    {
        // A personal token repeats the groups of a sign-in that can be much older.
        if (caller is { Self.IsUser: true, ShownGroups: ShownGroups.All, IsUnconfirmed: false })
            return caller.Groups;
        return await memberships.FindGroupsAsync(user, cancellationToken);
    }
}
