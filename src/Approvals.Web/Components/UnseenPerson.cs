using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Http.Binding;
using Approvals.Web.Rendering;

namespace Approvals.Web.Components;

/// <summary>A person whom neither a credential nor the company's directory has ever shown, so that the name may be misspelt.</summary>
/// <param name="Near">A person with a similar name; null when there is none.</param>
public sealed record UnseenPerson(Principal Person, Principal? Near)
{
    /// <summary>Null when the person has been seen, and when the database does not answer.</summary>
    /// <param name="caller">Who typed the name. Only people are suggested who occur in requests that the caller may read.</param>
    public static async Task<UnseenPerson?> FindAsync(Principal? person, Caller caller, IApprovalReader reader, IKnownPeopleStore known, CancellationToken aborted)
    {
        if (!await People.IsUnseenAsync(person, known, aborted))
            return null;
        var others = (await Part.TryAsync(People.SuggestAsync(caller, reader, aborted))).Value ?? [];
        var near = Nearest.Of(person!.Name, others.Where(other => other != person).Select(other => other.Name)) is { } name ? Principal.User(name) : null;
        // Others may have misspelt the name in the same way.
        return new UnseenPerson(person, await People.IsUnseenAsync(near, known, aborted) ? null : near);
    }
}
