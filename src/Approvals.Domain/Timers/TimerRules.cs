using Approvals.Domain.Agreement;
using Approvals.Domain.Allowances;
using Approvals.Domain.Holds;
using Approvals.Domain.Participants;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;
using Approvals.Domain.Stages;

namespace Approvals.Domain.Timers;

/// <summary>Applies the timers that are due.</summary>
internal static class TimerRules
{
    /// <summary>Applies them in the order of their due times. A release timer only wakes the request; see <see cref="Decider"/>.</summary>
    public static void ApplyDue(DecisionContext context)
    {
        while (Next(context) is { } timer && timer.At <= context.Now)
        {
            switch (timer.Kind)
            {
                case TimerKind.Escalation:
                    Escalate(context, EscalationTrigger.Schedule, timer.At);
                    break;
                case TimerKind.Reminder:
                    Remind(context, timer.At);
                    break;
                case TimerKind.AllowanceEnd:
                    AllowanceRules.EndBecause(context, AllowanceEnd.Time, timer.At);
                    break;
                default:
                    TimeOut(context, timer.At);
                    break;
            }
        }
    }

    /// <summary>A reminder is skipped if its deadline has passed too, because nobody can vote any more.</summary>
    private static ApprovalTimer? Next(DecisionContext context)
    {
        var tooLate = context.Approval is Approval.Pending pending && pending.Deadline <= context.Now;
        return ApprovalTimers.Upcoming(context.Approval)
            .FirstOrDefault(timer => timer.Kind != TimerKind.Release && (timer.Kind != TimerKind.Reminder || !tooLate));
    }

    private static void Escalate(DecisionContext context, EscalationTrigger trigger, DateTimeOffset due)
    {
        PolicyEvaluation.TakeLevel(context, trigger, due);
        PolicyEvaluation.Advance(context);
    }

    private static void TimeOut(DecisionContext context, DateTimeOffset due)
    {
        var pending = context.Pending;
        if (pending.TimeoutAction == TimeoutAction.Escalate && pending.EscalationLevel < pending.Request.Escalation.Count)
        {
            Escalate(context, EscalationTrigger.Timeout, due);
            return;
        }

        var outcome = pending.Ready is null ? SilenceRule.AtTimeout(pending, context.Evidence, context.Now) : null;
        if (outcome is not { Passes: true })
            context.Raise(RejectionAtTimeout(context, outcome), due);
        else if (outcome.OpensNextStage)
            OpenAfterSilence(context, due);
        else
            ApprovalRules.Approve(context, GroundsOfSilence(pending, due));
    }

    /// <summary>Names a freeze even if votes were missing too, so that a hook does not fall back to its local prompt.</summary>
    private static ApprovalEvent.Decided RejectionAtTimeout(DecisionContext context, SilenceOutcome? outcome)
    {
        var rejection = ApprovalEvent.Decided.Rejection(Cause.Timeout, []);
        // A ready request is rejected whatever the freezes are, so its commit does not depend on them.
        var freezes = context.Pending.Ready is null ? context.ConsultFreezes() : context.Freezes;
        var hold = freezes?.HoldOf(context.Pending, context.Now) ?? context.Pending.Ready?.Hold;
        var reason = context.Pending is { Request.WindowEnd: { } end } pending && end == pending.Deadline
            ? HoldRules.WindowEnded(end)
            : outcome?.Reason;
        var reasonOfHold = hold switch
        {
            { Ready: true } => $"The request timed out while it was on hold. {hold.Describe()}",
            { Kind: HoldKind.Freeze } => $"{reason ?? "The request did not get its approvals in time."} {hold.Describe()}",
            _ => null,
        };
        if (reasonOfHold is null)
            return rejection with { Reason = reason };
        return rejection with { Reason = reasonOfHold, ReasonCode = ReasonCode.Frozen };
    }

    private static ApprovalGrounds GroundsOfSilence(Approval approval, DateTimeOffset due) =>
        new(Cause.Timeout, []) { Inputs = AgreedInputs.ForDecision(approval), Due = due };

    private static void OpenAfterSilence(DecisionContext context, DateTimeOffset due)
    {
        var pending = context.Pending;
        var places = SilentQuorum.NearestOf(pending, context.Evidence!, FinalPeriod.Of(pending, context.Now)).PlacesTaken();
        var opened = PolicyEvaluation.NextStage(context) with { AfterSilence = true, SilentPlaces = places.Count == 0 ? null : places };
        context.Raise(opened, due);
        PolicyEvaluation.Advance(context);
    }

    /// <summary>After an outage several reminders may be due at once. People get one for all of them.</summary>
    private static void Remind(DecisionContext context, DateTimeOffset due)
    {
        var pending = context.Pending;
        var deadline = pending.Deadline!.Value;
        var passed = ApprovalTimers.ReminderMarks(pending).Count(mark => deadline.AddMilliseconds(-mark) <= context.Now);
        context.Raise(new ApprovalEvent.Reminded(QuorumProgress.Of(pending).WaitingOn, passed, Scheduled: true), due);
    }
}
