using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>One run of the requester claims an approval. Starts are valid, in order and not frozen, and each attempt is recorded.</summary>
internal static class OneStart
{
    public static IEnumerable<string> Check(World world, TrackedRequest request)
    {
        var starts = request.Starts;
        if (starts.Exists(start => start.WasFrozen))
            yield return "The action started during a freeze.";
        if (starts.Exists(start => !start.WasValid))
            yield return "The action started without a valid approval.";
        if (starts.Exists(start => start.By != request.Submission.Requester))
            yield return "Someone other than the requester started the action.";
        if (starts.Where(start => start.Claims).DistinctBy(start => start.Run).Count() > 1)
            yield return "Several runs started.";
        if (starts.Exists(start => start.WasSuperseded) || request.WasRedeemedOutOfOrder)
            yield return "The action started after a newer one of its group.";
        if (starts.Exists(start => start.OverlapsRun))
            yield return "The action started while another run held its group.";
        if (world.Groups.Values.Any(group => group.Running.Any(running => running.Id == request.Id)) != request.HoldsGroup)
            yield return "The product and the model disagree on whether the request holds its group.";

        var expected = request.Attempts.RecordedStarts;
        var events = request.Ledger.Events.Count(recorded => recorded.Event is ApprovalEvent.Started);
        if (events != expected)
            yield return $"The journal has {events} starts instead of {expected}.";
        if (ApprovalView.Of(request.State, world.Now).Attempts != request.Attempts.Outcomes.Count)
            yield return "The request shows the wrong number of attempts.";
    }
}
