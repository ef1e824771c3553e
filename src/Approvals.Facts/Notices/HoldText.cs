using Approvals.Domain.Holds;

namespace Approvals.Facts.Notices;

/// <summary>Says what a held request waits for. Pages and messages use the same words.</summary>
public static class HoldText
{
    private const int MaxReason = 200;

    /// <param name="notBefore">The request's start time. It is named even when a freeze ends later, because a freeze can be lifted.</param>
    /// <param name="writeTime">Writes a time in the reader's time zone.</param>
    /// <param name="validForMs">The request's validity, which limits how long a freeze can hold its votes.</param>
    /// <returns>Plain sentences without secrets; null if there is no hold.</returns>
    public static string? Of(Hold? hold, DateTimeOffset? notBefore, Func<DateTimeOffset, string> writeTime, long? validForMs = null)
    {
        if (hold is null)
            return null;

        var start = hold.Ready ? "It has its approvals, and is on hold" : "If approved, it stays on hold";
        if (hold is { Kind: HoldKind.StartTime, Until: { } startTime })
            return $"{start} until its start time, {writeTime(startTime)}.";

        var text = $"{start} until {EndOfFreeze(hold, writeTime)}.";
        if (!hold.Ready)
            text += " An operator can lift the freeze or exempt the request at any time.";
        if (!hold.Ready && validForMs is { } validity)
            text += $" The request is rejected if the freeze delays it by over {ValueText.Parts(TimeSpan.FromMilliseconds(validity))}.";
        return notBefore is { } earliest ? $"{text} Its start time is {writeTime(earliest)}." : text;
    }

    /// <summary>For an approval that a freeze covers. Its action may already have run.</summary>
    public static string OfStart(Hold freeze, Func<DateTimeOffset, string> writeTime) =>
        $"New starts under this approval are frozen until {EndOfFreeze(freeze, writeTime)}.";

    private static string EndOfFreeze(Hold freeze, Func<DateTimeOffset, string> writeTime)
    {
        var end = freeze.Until is { } until ? $"ends on {writeTime(until)}" : "is lifted";
        var reason = string.IsNullOrWhiteSpace(freeze.Reason) ? "" : $" (“{NoticeText.Line(freeze.Reason, MaxReason)}”)";
        return $"the freeze{reason} {end}";
    }
}
