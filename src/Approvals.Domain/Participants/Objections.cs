using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Participants;

/// <summary>Decides whether anyone could have objected to a request that a timeout would approve.</summary>
public static class Objections
{
    public const string ServerWasUnavailable =
        "The timeout did not approve this request, because the server was unavailable near the deadline.";

    /// <summary>True if the deadline has passed, and would approve the request.</summary>
    public static bool IsSilenceDue(Approval? approval, DateTimeOffset now) =>
        approval is Approval.Pending { TimeoutAction: TimeoutAction.Approve } && approval.Deadline <= now;

    /// <summary>The last vote of the previous stage opened it.</summary>
    public static DateTimeOffset OpenSince(Approval approval) =>
        approval.Votes.Where(vote => vote.Stage < approval.Stage).Select(vote => vote.At).Append(approval.CreatedAt).Max();

    /// <summary>The users, groups and services that the open stage asks. A user who has delegated is replaced by the delegate.</summary>
    public static IEnumerable<Principal> AskedIn(Approval approval)
    {
        var chain = DelegationChain.Of(approval);
        var named = approval.OpenStage.Rules.SelectMany(rule => rule.From).Concat(approval.JoinedIn(approval.OpenStage));
        return named.Select(chain.HolderOf).Where(name => !approval.Request.KeepsFromDeciding(name)).Distinct();
    }

    /// <summary>Anyone who is not known is assumed to be able to vote.</summary>
    /// <param name="disregarded">The users who do not count as able to object.</param>
    public static bool WerePossible(Approval approval, KnownVoters known, IReadOnlyList<Principal> disregarded) =>
        approval.Votes.Any(vote => vote.Stage == approval.Stage && !disregarded.Contains(vote.By))
        || (approval.OpenStage.Rules.Any(rule => rule.IsAnyone) && !known.HasEveryApprover)
        || AskedIn(approval).Any(name => name.Kind != PrincipalKind.Service && !known.Complete.Contains(name))
        || known.People.Any(voter =>
            !disregarded.Any(name => voter.Is(name)) && AvailableActions.Of(approval, voter, approval.UpdatedAt).Approve.IsOpen);
}
