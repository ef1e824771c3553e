using Approvals.Domain.Agreement;
using Approvals.Domain.Allowances;
using Approvals.Domain.Holds;
using Approvals.Domain.Participants;
using Approvals.Domain.Requests;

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
            var rejected = ApprovalEvent.Decided.Rejection(Cause.Votes, [.. rejections.Select(vote => vote.By)]);
            context.Raise(rejected with { Reason = last.Reason, Inputs = last.Inputs });
            return;
        }

        // A ready request accepts only rejections. One is enough to stop silence, a rule or an allowance from replacing the votes.
        if (approval.Ready is not null && !QuorumProgress.IsStageComplete(approval))
            HoldRules.Reopen(context);
        Advance(context);
    }

    /// <summary>Also needed after an escalation: standing votes may then count for more rules, and complete a stage or the whole approval.</summary>
    public static void Advance(DecisionContext context)
    {
        while (context.Approval is Approval.Pending { Ready: null } pending)
        {
            if (QuorumProgress.IsStageComplete(pending))
                CompleteStage(context);
            else if (Reachability.IsReachable(pending))
                return;
            else if (pending.EscalationLevel < pending.Request.Escalation.Count && Reachability.AreMandatoryStagesReachable(pending))
                TakeLevel(context, EscalationTrigger.Unreachable);
            else
                context.Raise(ApprovalEvent.Decided.Rejection(Cause.Unreachable, []));
        }
    }

    /// <summary>If silence can pass a stage, every stage gets its full time.</summary>
    public static ApprovalEvent.StageOpened NextStage(DecisionContext context)
    {
        var approval = context.Approval!;
        var request = approval.Request;
        var next = approval.Stage + 1;
        var timeout = request.TimeoutAction == TimeoutAction.Approve ? request.TimeoutIn(next) : request.Stages[next].TimeoutMs;
        DateTimeOffset? deadline = timeout is null ? null : approval.DeadlineAfter(context.Now, timeout.Value);
        return new ApprovalEvent.StageOpened(next) { Deadline = deadline };
    }

    /// <summary>Takes the next escalation level. Only an escalation by timeout sets a new deadline, for the people who join.</summary>
    /// <param name="due">When the timer was due; null if no timer caused the escalation.</param>
    public static void TakeLevel(DecisionContext context, EscalationTrigger trigger, DateTimeOffset? due = null)
    {
        var pending = context.Pending;
        var deadline = trigger == EscalationTrigger.Timeout
            ? pending.DeadlineAfter(context.Now, pending.Request.TimeoutIn(pending.Stage) ?? 0)
            : pending.Deadline;
        var joining = pending.RemainingStages.All(stage => stage.IsMandatory) ? [] : pending.Request.Escalation[pending.EscalationLevel].To;
        var escalated = new ApprovalEvent.Escalated(pending.EscalationLevel + 1, joining, trigger, deadline);
        context.Raise(escalated with { RemindsOnly = pending.OpenStage.IsMandatory }, due);
    }

    private static void CompleteStage(DecisionContext context)
    {
        var approval = context.Approval!;
        if (approval.Stage + 1 < approval.Request.Stages.Count)
        {
            context.Raise(NextStage(context));
            return;
        }

        var approvals = approval.Votes.Where(vote => vote.Verdict == Verdict.Approve).ToList();
        var cause = approval.SilentStages is null ? Cause.Votes : Cause.Timeout;
        // An allowance that could cover no request is not granted, so that no page announces it.
        var canGrant = cause == Cause.Votes && CoveredCall.CanGrant(approval.Request);
        ApprovalRules.Approve(context, new ApprovalGrounds(cause, [.. approvals.Select(vote => vote.By)])
        {
            Reason = approvals[^1].Reason,
            Inputs = AgreedInputs.ForDecision(approval) ?? approvals[^1].Inputs,
            Grants = canGrant ? AllowanceGrant.SmallestOf(approvals) : null,
        });
    }
}
