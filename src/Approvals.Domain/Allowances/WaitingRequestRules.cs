using Approvals.Domain.Principals;
using Approvals.Domain.Timers;
using Approvals.Domain.Voting;

namespace Approvals.Domain.Allowances;

/// <summary>The rules for approving a pending request with an allowance that was granted after the request was created.</summary>
public static class WaitingRequestRules
{
    /// <summary>Counts one use and approves the request. The caller must commit both results in one transaction.</summary>
    /// <param name="use">The command that a create of the waiting request would send. It is checked by the same rules as for a new request.</param>
    /// <param name="now">The database's time.</param>
    /// <returns>The results for the granting approval and for the waiting request; null if the request must be left alone.</returns>
    public static (DecisionResult Use, DecisionResult Decision)? Approve(Approval.Decided granting, Approval waiting, ApprovalCommand.UseAllowance use, DateTimeOffset now)
    {
        var context = new DecisionContext(waiting.Id, waiting, now, Guid.Empty);
        TimerRules.ApplyDue(context);
        if (context.Approval is not Approval.Pending pending || pending.Votes.Any(vote => vote.Verdict == Verdict.Reject)
            || HasAnotherRequester(granting, pending) || WasStartedByGranter(granting, pending))
            return null;
        var counted = Decider.Decide(granting.Id, granting, use with { StarterNames = [.. use.StarterNames.Union(RecordedStarterNames(pending))] }, now);
        if (counted is not { Refusal: null, Changed: true })
            return null;
        context.NotAfter = pending.Deadline;
        context.Raise(new ApprovalEvent.Decided(Outcome.Approved, Cause.Allowance, granting.Decision.By) { Allowance = granting.Id });
        return (counted, context.Conclude(null));
    }

    /// <summary>The requester's name may have passed to another person while the request was waiting.</summary>
    private static bool HasAnotherRequester(Approval granting, Approval waiting) =>
        granting.RequesterPerson is { } person && waiting.RequesterPerson is { } other && person != other;

    /// <summary>Compares person IDs, because the initiator's name may have passed to another person while the request was waiting.</summary>
    private static bool WasStartedByGranter(Approval granting, Approval waiting) =>
        StarterOf(waiting) is { } starter && granting.Votes.Any(vote => vote.Verdict == Verdict.Approve && vote.Person == starter);

    /// <summary>The requester's credential is unavailable after the create, so the names that the create recorded replace it.</summary>
    private static IEnumerable<Principal> RecordedStarterNames(Approval waiting) =>
        waiting.SharedNames.Where(shared => shared.ShownBy == StarterOf(waiting)).Select(shared => shared.Name).Concat(waiting.Request.StarterNames ?? []);

    private static Guid? StarterOf(Approval waiting) => waiting.Request.Initiator is null ? waiting.RequesterPerson : waiting.Request.InitiatorPerson;
}
