using Approvals.Domain;
using Approvals.Domain.Holds;

namespace Approvals.Facts.Summary;

/// <summary>Says what a held request waits for.</summary>
public sealed class HoldSummary
{
    private const int MaxReason = 200;

    private readonly Approval approval;
    private readonly Hold hold;
    private readonly DateTimeOffset now;

    internal HoldSummary(Approval approval, Hold hold, DateTimeOffset now)
    {
        this.approval = approval;
        this.hold = hold;
        this.now = now;
    }

    public bool IsFreeze => hold.Kind == HoldKind.Freeze;

    private string Freeze =>
        string.IsNullOrWhiteSpace(hold.Reason) ? "the freeze" : $"the freeze (“{NoticeText.Line(hold.Reason, MaxReason)}”)";

    /// <summary>Names whichever comes first: the end of the hold, or the rejection of a request that has waited for too long.</summary>
    /// <param name="writeTime">Writes a time in the reader's time zone.</param>
    /// <param name="isStartTimeShown">True if the place shows the request's content, which includes its start time.</param>
    /// <returns>Plain sentences without secrets.</returns>
    public string Text(Func<DateTimeOffset, string> writeTime, bool isStartTimeShown = false)
    {
        if (approval is Approval.Decided)
            return $"New starts under this approval are frozen until {EndOfFreeze(writeTime)}.";

        var rejection = Rejection(writeTime);
        if (!IsFreeze)
            return OfStartTime(rejection, writeTime, isStartTimeShown);

        var text = OfFreeze(rejection, writeTime);
        // The start time is named even when a freeze ends later, because a freeze can be lifted.
        return isStartTimeShown ? text : $"{text} {StartTime(writeTime)}".TrimEnd();
    }

    /// <summary>Describes only the hold, so that a list can state it once for all requests that share it.</summary>
    /// <returns>The words that follow "on hold"; null if the request has been decided.</returns>
    public string? SharedText(Func<DateTimeOffset, string> writeTime)
    {
        if (approval is Approval.Decided)
            return null;
        return IsFreeze
            ? $"until {EndOfFreeze(writeTime)}. An operator can lift the freeze or exempt a request at any time."
            : $"until their start time, {writeTime(hold.Until!.Value)}.";
    }

    /// <summary>What <see cref="Text"/> says in addition to <see cref="SharedText"/>; empty if that is nothing.</summary>
    public string OwnText(Func<DateTimeOffset, string> writeTime, bool isStartTimeShown)
    {
        var rejection = Rejection(writeTime) is { } sentence ? sentence + "." : null;
        var isStartKnown = isStartTimeShown || (!IsFreeze && approval.Request.WindowEnd is null);
        return isStartKnown ? rejection ?? "" : $"{rejection} {StartTime(writeTime)}".Trim();
    }

    private string? StartTime(Func<DateTimeOffset, string> writeTime) => approval.Request switch
    {
        { NotBefore: { } start, WindowEnd: { } end } => $"Its start window is {writeTime(start)} to {writeTime(end)}.",
        { NotBefore: { } start } => $"Its start time is {writeTime(start)}.",
        _ => null,
    };

    private string OfFreeze(string? rejection, Func<DateTimeOffset, string> writeTime)
    {
        if (rejection is not null)
            return $"{rejection}, unless an operator lifts {Freeze} or exempts the request.";

        var text = WaitUntil(EndOfFreeze(writeTime));
        return hold.Ready ? text : $"{text} An operator can lift the freeze or exempt the request at any time.";
    }

    private string OfStartTime(string? rejection, Func<DateTimeOffset, string> writeTime, bool isShown)
    {
        var start = writeTime(hold.Until!.Value);
        var startTime = isShown ? "its start time" : $"its start time, {start}";
        if (rejection is not null)
            return $"{rejection}, before {startTime}.";
        if (isShown || approval.Request.WindowEnd is not { } end)
            return WaitUntil(startTime);

        var subject = hold.Ready ? "It has its approvals, and can" : "If approved, it can";
        return $"{subject} start between {start} and {writeTime(end)}.";
    }

    private string WaitUntil(string end) =>
        hold.Ready ? $"It has its approvals, and is on hold until {end}." : $"If approved, it stays on hold until {end}.";

    /// <returns>Null if the request can wait indefinitely, or if the hold is known to end in time.</returns>
    private string? Rejection(Func<DateTimeOffset, string> writeTime)
    {
        var deadline = hold.Ready ? approval.Deadline : HoldRules.DeadlineWhileReady(approval, now);
        if (deadline is not { } at || hold.Until < at)
            return null;
        if (hold.Ready)
            return $"It has its approvals, but will be rejected on {writeTime(at)}";

        var followsVote = approval.Request.ValidForMs is { } validity && at == now.AddMilliseconds(validity);
        var time = followsVote ? $"after {ValueText.Parts(at - now)}" : $"on {writeTime(at)}";
        return $"If approved, it goes on hold and will be rejected {time}";
    }

    private string EndOfFreeze(Func<DateTimeOffset, string> writeTime) =>
        hold.Until is { } until ? $"{Freeze} ends on {writeTime(until)}" : $"{Freeze} is lifted";
}
