using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.NamedPolicies;

/// <summary>The requests whose starters a new request inherits.</summary>
/// <param name="FirstAttempt">The group's first request for the commit since its last success.</param>
/// <param name="Origin">The service's first request for the commit, in any environment.</param>
/// <param name="Rejected">The rejected requests whose commits the new request may ship.</param>
internal sealed record EarlierRequests(ApprovalRequest? FirstAttempt, ApprovalRequest? Origin, IReadOnlyList<ApprovalRequest> Rejected)
{
    public IEnumerable<ApprovalRequest> All => new[] { FirstAttempt, Origin }.OfType<ApprovalRequest>().Concat(Rejected);

    /// <summary>The person who started the origin, if none of its starters matches a known person; otherwise null.</summary>
    /// <param name="starters">The new request's starters, including the inherited ones.</param>
    public Principal? UnmatchedStarterOfOrigin(Starters starters, BotNames bots)
    {
        if (Origin is not { Requester.IsUser: false })
            return null;
        var names = (Origin.AlsoStartedBy ?? []).Prepend(Origin.Initiator).OfType<Principal>().ToList();
        var thenAndNow = (Origin.StarterMatches ?? []).Concat(starters.AllMatches() ?? []);
        var isMatched = thenAndNow.Any(match => match.People.Count > 0 && names.Contains(match.Name));
        // Nobody can add the name of an erased person to an account.
        if (isMatched || names.Exists(name => PersonEraser.IsErased(name.Text)))
            return null;
        // An address comes first, because its owner may be able to sign in without being listed.
        return names.Where(name => !bots.Includes(name)).OrderByDescending(name => EmailAddress.IsValid(name.Name)).FirstOrDefault();
    }
}
