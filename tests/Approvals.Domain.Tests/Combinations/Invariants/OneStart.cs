using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>An approval starts one run of its requester, only while it is valid and not frozen. The journal records that once.</summary>
internal static class OneStart
{
    public static IEnumerable<string> Check(World _, TrackedRequest request)
    {
        var starts = request.Starts;
        if (starts.Exists(start => start.WasFrozen))
            yield return "The action started during a freeze.";
        if (starts.Exists(start => !start.WasValid))
            yield return "The action started without a valid approval.";
        if (starts.Exists(start => start.By != request.Submission.Requester))
            yield return "Someone other than the requester started the action.";
        if (starts.DistinctBy(start => start.Run).Count() > 1)
            yield return "Several runs started.";

        var expected = starts is [{ IsBesideOlderNode: false }, ..] ? 1 : 0;
        var events = request.Ledger.Events.Count(recorded => recorded.Event is ApprovalEvent.Started);
        if (events != expected)
            yield return $"The journal has {events} starts instead of {expected}.";
    }
}
