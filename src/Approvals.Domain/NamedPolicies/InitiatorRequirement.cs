using Approvals.Domain.Creation;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>The reason why a request does not satisfy a policy's <c>requireInitiator</c>.</summary>
/// <param name="Message">Completes a sentence whose subject is the policy.</param>
/// <param name="Remedy">The error for the <c>initiator</c> field.</param>
public sealed record InitiatorRequirement(string Message, string Remedy)
{
    private const string AddLogin = "An operator can add the login to a person on the People page.";
    private const string NamePerson = "Set the initiator to the person who is responsible for the change, as user:EMAIL.";

    /// <summary>The login that an operator can give to a person; null if that is not the remedy.</summary>
    public string? Login { get; private init; }

    /// <param name="acceptsAnyName">See <see cref="NamedPolicy.AcceptsAnyInitiator"/>.</param>
    /// <returns>Null if the request satisfies the requirement.</returns>
    public static InitiatorRequirement? UnmetBy(ApprovalRequest request, Starters starters, bool acceptsAnyName)
    {
        var hasKnownStarter = starters.Matches?.Any(match => match.People.Count > 0) == true;
        if (request.Requester.IsUser || starters.VerifiedInitiator is not null || hasKnownStarter)
            return null;

        List<Principal> named = [.. (request.AlsoStartedBy ?? []).Prepend(request.Initiator).OfType<Principal>().Distinct()];
        if (starters.Requester.RunUsers?.Remedy is { } remedy)
        {
            // The entry's remedy would map the bot to a person.
            if (named.Exists(IsBot))
                return Unknown(named);
            return new InitiatorRequirement($"requires an initiator, but no known user started this run. {remedy}", remedy);
        }

        if (named.Count == 0)
            return new InitiatorRequirement("requires an initiator.", "Specify the user who started the run, as user:NAME.");

        // The owner of an email address is excluded under that name after signing in for the first time.
        if (acceptsAnyName || named.Exists(name => EmailAddress.IsValid(name.Name)))
            return null;

        return Unknown(named);
    }

    /// <summary>GitHub marks the logins and email addresses of apps. This only selects the advice.</summary>
    private static bool IsBot(Principal name) => name.Name.Contains("[bot]", StringComparison.OrdinalIgnoreCase);

    private static InitiatorRequirement Unknown(List<Principal> named)
    {
        var people = named.FindAll(name => !IsBot(name));
        if (people.Count == 0)
            return new InitiatorRequirement($"requires an initiator, but only a bot started this run. {NamePerson}", NamePerson);

        var names = string.Join(" or ", people.Select(ShownNames.Alone.Text));
        var login = people.Find(name => !EmailAddress.IsValid(name.Name))?.Name;
        var advice = $"has the name or login {names}. {(login is null ? "That person must sign in once." : AddLogin)}";
        return new InitiatorRequirement($"requires an initiator, but no known person {advice}", $"No known person {advice}")
        {
            Login = login,
        };
    }
}
