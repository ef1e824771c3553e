using Approvals.Domain.Agreement;
using Approvals.Domain.Allowances;
using Approvals.Domain.Participants;

namespace Approvals.Domain.Stages;

/// <summary>Raises the events that follow from a vote or an escalation: the next stage, an escalation, or the decision.</summary>
internal static class PolicyEvaluation
{
    public static void AfterVote(DecisionContext context)
    {
        var approval = context.Approval!;
        var rejections = approval.Votes.Where(vote => vote.Verdict == Verdict.Reject).ToList();
        if (rejections.Count >= approval.Request.RequireMinRejections)
        {
            var last = rejections[^1];
            context.Raise(new ApprovalEvent.Decided(Outcome.Rejected, Cause.Votes, [.. rejections.Select(vote => vote.By)]) { Reason = last.Reason, Inputs = last.Inputs });
            return;
        }

        Advance(context);
    }

    /// <summary>Also needed after an escalation: standing votes may then count for more rules, and complete a stage or the whole approval.</summary>
    public static void Advance(DecisionContext context)
    {
        while (context.Approval is Approval.Pending pending)
        {
            if (QuorumProgress.Of(pending).IsComplete)
                CompleteStage(context);
            else if (Reachability.IsReachable(pending))
                return;
            else if (pending.EscalationLevel < pending.Request.Escalation.Count && Reachability.AreMandatoryStagesReachable(pending))
                TimerRules.TakeLevel(context, EscalationTrigger.Unreachable);
            else
                context.Raise(new ApprovalEvent.Decided(Outcome.Rejected, Cause.Unreachable, []));
        }
    }

    private static void CompleteStage(DecisionContext context)
    {
        var approval = context.Approval!;
        if (approval.Stage + 1 < approval.Request.Stages.Count)
        {
            var timeout = approval.Request.Stages[approval.Stage + 1].TimeoutMs;
            DateTimeOffset? deadline = timeout is null ? null : approval.DeadlineAfter(context.Now, timeout.Value);
            context.Raise(new ApprovalEvent.StageOpened(approval.Stage + 1) { Deadline = deadline });
            return;
        }

        var approvals = approval.Votes.Where(vote => vote.Verdict == Verdict.Approve).ToList();
        context.Raise(new ApprovalEvent.Decided(Outcome.Approved, Cause.Votes, [.. approvals.Select(vote => vote.By)])
        {
            Reason = approvals[^1].Reason,
            Inputs = AgreedInputs.ForDecision(approval) ?? approvals[^1].Inputs,
            // Nothing is allowed where no later request could be like this one, so that nobody is told that something is.
            Grants = AllowanceGrant.SmallestOf(approvals) is { } granted && CoveredCall.CanGrant(approval.Request) ? granted : null,
        });
    }
}
