using Approvals.Web.Components;

namespace Approvals.Web.Inbox;

/// <summary>The hold that most requests of a bulk confirmation share. The page states it once, above the rows.</summary>
/// <param name="Text">The sentences above the rows.</param>
/// <param name="Requests">The IDs of the requests that it holds.</param>
/// <param name="HoldsAll">False if the rows must say which of them are held.</param>
public sealed record SharedHold(string Text, IReadOnlySet<Guid> Requests, bool HoldsAll)
{
    /// <param name="items">Only the requests that the confirmation decides, so that both counts on the page refer to them.</param>
    /// <returns>Null unless at least two requests have the same hold.</returns>
    public static SharedHold? Of(IReadOnlyList<BatchItem> items, Func<DateTimeOffset, string> writeTime)
    {
        var largest = items.GroupBy(item => item.State.Hold?.SharedText(writeTime), StringComparer.Ordinal)
            .Where(group => group.Key is not null)
            .MaxBy(group => group.Count());
        if (largest is null || largest.Count() < 2)
            return null;

        var requests = largest.Select(item => item.View.Id).ToHashSet();
        var holdsAll = requests.Count == items.Count;
        var subject = holdsAll ? "these requests" : DisplayText.Count(requests.Count, "request", "requests");
        return new SharedHold($"If approved, {subject} stay on hold {largest.Key}", requests, holdsAll);
    }

    /// <summary>What the row of a held request still has to say; empty if that is nothing.</summary>
    public string TextOfRow(BatchItem item, Func<DateTimeOffset, string> writeTime)
    {
        var own = item.State.Hold!.OwnText(writeTime, isStartTimeShown: item.Shown is not null);
        return HoldsAll ? own : $"The hold above applies to this request. {own}".TrimEnd();
    }
}
