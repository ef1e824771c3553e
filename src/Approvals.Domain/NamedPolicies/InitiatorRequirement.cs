using Approvals.Domain.Creation;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>The reason why a request does not satisfy a policy's <c>requireInitiator</c>.</summary>
/// <param name="Message">Completes a sentence whose subject is the policy.</param>
/// <param name="Remedy">The error for the <c>initiator</c> field.</param>
public sealed record InitiatorRequirement(string Message, string Remedy)
{
    private const string AddLogin = "An operator can add the initiator's login to their person on the People page.";

    /// <param name="acceptsAnyName">See <see cref="NamedPolicy.AcceptsAnyInitiator"/>.</param>
    /// <returns>Null if the request satisfies the requirement.</returns>
    public static InitiatorRequirement? UnmetBy(ApprovalRequest request, Starters starters, bool acceptsAnyName)
    {
        var hasKnownStarter = starters.Matches?.Any(match => match.People.Count > 0) == true;
        if (request.Requester.IsUser || starters.VerifiedInitiator is not null || hasKnownStarter)
            return null;

        if (starters.Requester.RunUsers?.Remedy is { } remedy)
            return Unknown(remedy);

        List<Principal> named = [.. (request.AlsoStartedBy ?? []).Prepend(request.Initiator).OfType<Principal>().Distinct()];
        if (named.Count == 0)
            return new InitiatorRequirement("requires an initiator.", "Specify the user who started the run, as user:NAME.");

        // The owner of an email address is excluded under that name after signing in for the first time.
        if (acceptsAnyName || named.Exists(name => EmailAddress.IsValid(name.Name)))
            return null;

        return Unknown($"No known person has the name or login {string.Join(" or ", named.Select(ShownNames.Alone.Text))}. {AddLogin}");
    }

    private static InitiatorRequirement Unknown(string remedy) =>
        new($"requires an initiator, but no known user started this run. {remedy}", remedy);
}
