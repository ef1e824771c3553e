using Approvals.Domain.Holds;

namespace Approvals.Facts.Notices;

/// <summary>Says what a held request waits for. Pages and messages use the same words.</summary>
public static class HoldText
{
    private const int MaxReason = 200;

    /// <summary>Names whichever comes first: the end of the hold, or the rejection of a request that has waited for too long.</summary>
    /// <param name="writeTime">Writes a time in the reader's time zone.</param>
    /// <returns>Plain sentences without secrets; null if there is no hold.</returns>
    public static string? Of(Hold? hold, HoldLimits limits, Func<DateTimeOffset, string> writeTime)
    {
        if (hold is null)
            return null;

        var text = IsRejectedFirst(hold, limits) ? OfRejection(hold, limits, writeTime) : OfWait(hold, limits, writeTime);
        // The start time is named even when a freeze ends later, because a freeze can be lifted.
        return (hold.Kind, limits) switch
        {
            (HoldKind.Freeze, { NotBefore: { } start, WindowEnd: { } end }) =>
                $"{text} Its start window is {writeTime(start)} to {writeTime(end)}.",
            (HoldKind.Freeze, { NotBefore: { } start }) => $"{text} Its start time is {writeTime(start)}.",
            _ => text,
        };
    }

    /// <summary>True unless the hold is known to end before the request is rejected.</summary>
    public static bool IsRejectedFirst(Hold hold, HoldLimits limits) =>
        limits.RejectedAt is { } rejection && (hold.Until is null || hold.Until >= rejection);

    /// <summary>For an approval that a freeze covers. Its action may already have run.</summary>
    public static string OfStart(Hold freeze, Func<DateTimeOffset, string> writeTime) =>
        $"New starts under this approval are frozen until {EndOfFreeze(freeze, writeTime)}.";

    private static string OfWait(Hold hold, HoldLimits limits, Func<DateTimeOffset, string> writeTime)
    {
        if (hold.Kind == HoldKind.StartTime && limits is { NotBefore: { } first, WindowEnd: { } last })
        {
            var subject = hold.Ready ? "It has its approvals, and can" : "If approved, it can";
            return $"{subject} start between {writeTime(first)} and {writeTime(last)}.";
        }

        var start = hold.Ready ? "It has its approvals, and is on hold" : "If approved, it stays on hold";
        if (hold is { Kind: HoldKind.StartTime, Until: { } startTime })
            return $"{start} until its start time, {writeTime(startTime)}.";
        var text = $"{start} until {EndOfFreeze(hold, writeTime)}.";
        return hold.Ready ? text : $"{text} An operator can lift the freeze or exempt the request at any time.";
    }

    private static string OfRejection(Hold hold, HoldLimits limits, Func<DateTimeOffset, string> writeTime)
    {
        var start = hold.Ready ? "It has its approvals, but" : "If approved, it goes on hold and";
        var time = limits.RejectedAfter is { } delay ? $"after {ValueText.Parts(delay)}" : $"on {writeTime(limits.RejectedAt!.Value)}";
        var condition = hold.Kind == HoldKind.Freeze
            ? $"unless an operator lifts the freeze{ReasonOf(hold)} or exempts the request"
            : $"before its start time, {writeTime(hold.Until!.Value)}";
        return $"{start} will be rejected {time}, {condition}.";
    }

    private static string EndOfFreeze(Hold freeze, Func<DateTimeOffset, string> writeTime)
    {
        var end = freeze.Until is { } until ? $"ends on {writeTime(until)}" : "is lifted";
        return $"the freeze{ReasonOf(freeze)} {end}";
    }

    private static string ReasonOf(Hold freeze) =>
        string.IsNullOrWhiteSpace(freeze.Reason) ? "" : $" (“{NoticeText.Line(freeze.Reason, MaxReason)}”)";
}
