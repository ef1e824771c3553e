using Approvals.Domain.Participants;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Finds the past requests that a draft's deadline would decide differently, if people voted as and when they did.</summary>
internal static class ReplayedDeadline
{
    /// <param name="past">The request with its actual decision.</param>
    /// <param name="request">The same request under the draft.</param>
    /// <param name="isSameRoute">False if the draft asks other people, so that the past votes complete none of its stages.</param>
    /// <returns>Null if the deadline would not change the outcome.</returns>
    public static (ReplayChange Change, string After)? Compare(Approval.Decided past, ApprovalRequest request, bool isSameRoute)
    {
        if (DeadlineOf(past, request, isSameRoute) is not { } deadline)
            return null;
        var decision = past.Decision;
        var wasLate = decision.At >= deadline;
        var atDeadline = past with
        {
            Request = request with { WaitsForMs = past.Request.WaitsForMs },
            Deadline = deadline,
            Stage = isSameRoute ? StageAt(past, deadline) : 0,
        };
        var approves = atDeadline.TimeoutAction == TimeoutAction.Approve;
        return (decision.Outcome, decision.Cause) switch
        {
            (Outcome.Rejected, Cause.Timeout) when approves =>
                (ReplayChange.ApprovesOnTimeout, "approved at the deadline"),
            (Outcome.Rejected, Cause.Votes or Cause.Override or Cause.Unreachable) when approves && wasLate =>
                (ReplayChange.ApprovesRejected, "approved at the deadline, before people rejected it"),
            (Outcome.Rejected, Cause.Votes) when approves && RejectionsOf(past) < request.RequireMinRejections =>
                (ReplayChange.ApprovesRejected, "approved at the deadline, unless more people reject it"),
            (Outcome.Approved, Cause.Timeout) when !approves =>
                (ReplayChange.RejectsOnTimeout, "rejected at the last deadline"),
            (Outcome.Approved, Cause.Votes or Cause.Override) when atDeadline.TimeoutAction == TimeoutAction.Reject && wasLate =>
                (ReplayChange.RejectsOnTimeout, "rejected at the deadline, before people approved it"),
            _ => null,
        };
    }

    /// <summary>Each stage with a timeout restarts the deadline, if the past votes opened it in time.</summary>
    private static DateTimeOffset? DeadlineOf(Approval past, ApprovalRequest request, bool isSameRoute)
    {
        DateTimeOffset? deadline = request.TimeoutIn(0) is { } first ? past.CreatedAt.AddMilliseconds(first) : null;
        for (var stage = 1; isSameRoute && stage <= past.Stage; stage++)
        {
            var opened = FinalPeriod.OpeningOf(past with { Stage = stage });
            if (!(deadline <= opened) && request.Stages[stage].TimeoutMs is { } timeout)
                deadline = opened.AddMilliseconds(timeout);
        }

        return deadline;
    }

    private static int StageAt(Approval past, DateTimeOffset time) =>
        past.Votes.Where(vote => vote.At >= time).Select(vote => vote.Stage).Append(past.Stage).Min();

    private static int RejectionsOf(Approval past) => past.Votes.Count(vote => vote.Verdict == Verdict.Reject);
}
