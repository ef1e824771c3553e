using Approvals.Domain.Participants;

namespace Approvals.Domain;

/// <summary>Whether an action is available, and what it would lead to.</summary>
/// <param name="After">The state that would follow; null if the action is not available.</param>
/// <param name="Refusal">Null if the action is available, or has had its effect already.</param>
public sealed record AvailableAction(Approval? After, Refusal? Refusal)
{
    /// <summary>True if the caller can do this now.</summary>
    public bool IsOpen => After is not null;

    /// <summary>
    /// Said before an approval that would end the request as rejected; otherwise null. That happens where a later stage needs the same person, because people
    /// vote only once.
    /// </summary>
    public string? Warning => After is Approval.Decided { Decision.Cause: Cause.Unreachable } && After.Votes[^1].Verdict == Verdict.Approve
        ? "Approving now would cause this request to be rejected: a later stage also needs your vote, and you can vote only once. Ask someone else to approve this stage."
        : null;

    /// <summary>An action that leads to this state.</summary>
    public static AvailableAction Available(Approval then) => new(then, null);

    /// <summary>An action that is refused; null if it has had its effect already.</summary>
    public static AvailableAction Unavailable(Refusal? whyNot) => new(null, whyNot);
}
