namespace Approvals.Domain.Timers;

/// <summary>The timers of an approval. They follow from its state.</summary>
public static class ApprovalTimers
{
    /// <summary>
    /// The next timer of each kind, the earliest first. At the same time, the deadline comes first, because a timeout that escalates takes the level that
    /// is due and gives its people time to vote. A reminder comes before an escalation, because those who join are asked in that moment anyway. A
    /// decided approval has one while it allows something.
    /// </summary>
    public static IReadOnlyList<ApprovalTimer> Upcoming(Approval? approval) => approval switch
    {
        Approval.Pending { Ready: not null } ready => InOrder(Release(ready), Deadline(ready)),
        Approval.Pending pending => InOrder(Escalation(pending), Reminder(pending), Deadline(pending)),
        Approval.Decided { Allowance: { Ended: null } allowance } => [new ApprovalTimer(TimerKind.AllowanceEnd, allowance.Until)],
        _ => [],
    };

    /// <summary>The times before the deadline at which reminders are sent, in milliseconds, the longest and therefore earliest one first.</summary>
    public static IReadOnlyList<long> ReminderMarks(Approval approval) =>
        [.. approval.Request.RemindBeforeMs.Distinct().OrderDescending()];

    private static List<ApprovalTimer> InOrder(params ReadOnlySpan<ApprovalTimer?> timers)
    {
        var set = new List<ApprovalTimer>(timers.Length);
        foreach (var timer in timers)
        {
            if (timer is not null)
                set.Add(timer);
        }

        set.Sort((one, other) => (one.At, -(int)one.Kind).CompareTo((other.At, -(int)other.Kind)));
        return set;
    }

    /// <summary>Levels are taken in order, so the time of a level is also the latest time for those before it that have none.</summary>
    private static ApprovalTimer? Escalation(Approval.Pending pending) =>
        pending.EscalationLevel < pending.Request.Escalation.Count
        && pending.Request.Escalation.Skip(pending.EscalationLevel).Select(level => level.AfterMs).FirstOrDefault(time => time is not null) is { } after
            ? new ApprovalTimer(TimerKind.Escalation, pending.CreatedAt.AddMilliseconds(after + pending.PausedMs))
            : null;

    private static ApprovalTimer? Reminder(Approval.Pending pending)
    {
        if (pending.Deadline is not { } deadline || pending.Request.RemindBeforeMs.Count == 0)
            return null;
        var marks = ReminderMarks(pending);
        var length = Math.Min(pending.Request.TimeoutIn(pending.Stage) ?? long.MaxValue, pending.Request.WaitsForMs ?? long.MaxValue);
        if (pending.Request.WindowEnd - pending.CreatedAt is { } untilEnd)
            length = Math.Min(length, (long)untilEnd.TotalMilliseconds);
        for (var i = pending.RemindersSent; i < marks.Count; i++)
        {
            // A reminder that would be due before the approval began, or before its deadline was moved, would only repeat the request for a vote.
            if (marks[i] < length)
                return new ApprovalTimer(TimerKind.Reminder, deadline.AddMilliseconds(-marks[i]));
        }

        return null;
    }

    private static ApprovalTimer? Release(Approval.Pending pending) =>
        pending.Ready?.Hold.Until is { } until ? new ApprovalTimer(TimerKind.Release, until) : null;

    private static ApprovalTimer? Deadline(Approval.Pending pending) =>
        pending.Deadline is { } deadline ? new ApprovalTimer(TimerKind.Deadline, deadline) : null;
}
