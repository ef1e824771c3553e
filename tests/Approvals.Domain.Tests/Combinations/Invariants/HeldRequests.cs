using Approvals.Domain.Participants;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>Nothing is approved or redeemed during a hold. A ready request is released exactly once, when no hold remains.</summary>
internal static class HeldRequests
{
    public static IEnumerable<string> Check(World world, TrackedRequest request) =>
        OfCommits(world, request).Concat(OfDecision(request)).Concat(OfWaiting(world, request));

    private static IEnumerable<string> OfCommits(World world, TrackedRequest request)
    {
        foreach (var commit in world.Commits.Where(commit => commit.Request == request && commit.WasFrozen))
        {
            foreach (var happened in commit.Result.Events.Select(recorded => recorded.Event))
            {
                if (happened is ApprovalEvent.Decided { Outcome: Outcome.Approved, Cause: not Cause.Override })
                    yield return "The request was approved during a freeze.";
                if (happened is ApprovalEvent.Redeemed)
                    yield return "The approval was redeemed during a freeze.";
            }
        }
    }

    private static IEnumerable<string> OfDecision(TrackedRequest request)
    {
        var ledger = request.Ledger;
        if (ledger.Decision is not { Cause: not Cause.Override } decision)
            yield break;
        if (request.IsApproved && ledger.DecidedAt < request.NotBefore)
            yield return "The request was approved before its start time.";
        if (request.IsApproved && request.IsAfterWindow(ledger.DecidedAt))
            yield return "The request was approved after its start window.";
        if (request.IsApproved && request.NotBefore is not null && decision.Cause != Cause.Votes)
            yield return $"A request with a start time was approved with the cause {decision.Cause}.";
        if (ledger.ReadyCause is null)
            yield break;
        if (ledger.Events.Count(recorded => recorded.Event is ApprovalEvent.Decided) > 1)
            yield return "The request was released twice.";
        if (request.IsApproved && decision.Cause != ledger.ReadyCause)
            yield return $"The request became ready with the cause {ledger.ReadyCause}, but was released with {decision.Cause}.";
        if (request.IsApproved && IsStaleAt(request, ledger.DecidedAt))
            yield return "The request was released after it had been ready for longer than its validity.";
        if (Ledger.PassesBySilence(decision) && request.State.Votes.Any(vote => vote.Verdict == Verdict.Reject))
            yield return "The request was released on the grounds of silence, although someone has rejected it.";
        if (!request.IsApproved && decision.Cause == Cause.Timeout && !IsStaleAt(request, ledger.DecidedAt))
            yield return "The ready request timed out early.";
    }

    private static IEnumerable<string> OfWaiting(World world, TrackedRequest request)
    {
        if (request.IsPending && request.IsAfterWindow(world.Now))
            yield return "The request is still pending after its start window.";
        if (!request.IsReady)
            yield break;
        var isHeld = world.IsFrozen(request) || world.Now < request.NotBefore;
        if (!isHeld)
            yield return "The request is ready and no hold remains, but it was not released.";
        if (IsStaleAt(request, world.Now))
            yield return "The request has been ready for longer than its validity.";
        if (world.Read(request).HoldAt(world.Now) is not { Ready: true })
            yield return "The request does not show that it is ready.";
        var whileReady = request.Ledger.Events.Skip(request.Ledger.Events.FindLastIndex(recorded => recorded.Event is ApprovalEvent.Held));
        if (whileReady.Any(recorded => recorded.Event is ApprovalEvent.Escalated or ApprovalEvent.Reminded))
            yield return "The ready request was escalated or sent a reminder.";
    }

    private static bool IsStaleAt(TrackedRequest request, DateTimeOffset time)
    {
        var since = request.NotBefore ?? request.Ledger.QualifiedAt;
        return (time - since).TotalMilliseconds >= request.Terms.ValidForMs;
    }
}
