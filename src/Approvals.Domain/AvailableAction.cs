using Approvals.Domain.Participants;

namespace Approvals.Domain;

/// <summary>Whether an action is available, and what it would lead to.</summary>
/// <param name="After">The state that would follow; null if the action is not available.</param>
/// <param name="Refusal">Null if the action is available, or has had its effect already.</param>
public sealed record AvailableAction(Approval? After, Refusal? Refusal)
{
    /// <summary>True if the caller can do this now.</summary>
    public bool IsOpen => After is not null;

    /// <summary>True if the known members show that a later stage would have too few voters after this approval.</summary>
    public bool StrandsLaterStage { get; init; }

    /// <summary>The warning for an approver whom a later stage needs, because people vote only once; otherwise null.</summary>
    public string? Warning => After is Approval.Decided { Decision.Cause: Cause.Unreachable } && After.Votes[^1].Verdict == Verdict.Approve
        ? "Approving now would cause this request to be rejected: a later stage also needs your vote, and you can vote only once. Ask someone else to approve this stage."
        : StrandsLaterStage
        ? "Approving now would leave a later stage with too few people who can vote: it also needs your vote, and you can vote only once. "
            + "Ask someone else to approve this stage."
        : null;

    /// <summary>An action that leads to this state.</summary>
    public static AvailableAction Available(Approval then) => new(then, null);

    /// <summary>An action that is refused; null if it has had its effect already.</summary>
    public static AvailableAction Unavailable(Refusal? whyNot) => new(null, whyNot);
}
