using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>A vote that requests changes always rejects the request, and only an erasure removes its suggestion.</summary>
internal static class ChangesEndRequest
{
    public static IEnumerable<string> Check(World world, TrackedRequest request)
    {
        var votes = request.Ledger.Events.Select(recorded => recorded.Event).OfType<ApprovalEvent.VoteCast>();
        var wasRequested = votes.Any(vote => vote.Reason == Operations.Feedback);
        var decision = (request.State as Approval.Decided)?.Decision;
        if (wasRequested != (decision is { Outcome: Outcome.Rejected, ReasonCode: ReasonCode.ChangesRequested }))
            yield return "The decision and the votes disagree about requested changes.";
        var hasSuggestion = wasRequested && !request.Ledger.Has<ApprovalEvent.Erased>();
        if (hasSuggestion != (decision?.Suggestion is not null))
            yield return "The request shows a suggestion that it should not have, or lacks one.";
    }
}
