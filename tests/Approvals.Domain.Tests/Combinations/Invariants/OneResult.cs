using Approvals.Domain.Reporting;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>Only an approved request has a result. Its requester reports one for each attempt, and an erasure removes its text.</summary>
internal static class OneResult
{
    public static IEnumerable<string> Check(World world, TrackedRequest request)
    {
        var reports = request.Ledger.Events.FindAll(recorded => recorded.Event is ApprovalEvent.ResultReported);
        var shown = (request.State as Approval.Decided)?.Result;
        List<ResultOutcome?> expected = [.. request.Attempts.Outcomes.Where(outcome => outcome is not null)];
        if (!reports.Select(report => (report.Event as ApprovalEvent.ResultReported)?.Outcome).SequenceEqual(expected))
            yield return "The journal does not have one result for each finished attempt.";
        if ((request.State as Approval.Decided)?.CurrentResult?.Outcome != request.Attempts.Current)
            yield return "The request does not show the state of its latest attempt.";
        if (reports.Count > 0 && !request.IsApproved)
            yield return "The request has a result, although it is not approved.";
        if (reports.Exists(report => report.Actor != request.Submission.Requester))
            yield return "Someone other than the requester reported the result.";
        if (shown?.Outcome != expected.LastOrDefault())
            yield return "The request does not show the reported result.";
        if (shown?.Message is not null && request.Ledger.Has<ApprovalEvent.Erased>())
            yield return "The erased request has the message of its result.";
    }
}
