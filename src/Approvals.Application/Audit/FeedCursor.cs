using System.Globalization;

namespace Approvals.Application.Audit;

/// <summary>The point after which an incremental export continues. The two logs count their positions separately.</summary>
/// <param name="Events">The position of the last exported event.</param>
/// <param name="Admin">The position of the last exported entry of the administration log.</param>
public sealed record FeedCursor(long Events, long Admin)
{
    /// <summary>Reads <c>EVENTS:ADMIN</c>, or only an event's position. Returns null for any other text.</summary>
    public static FeedCursor? Parse(string text) => text.Split(':').Select(NumberOf).ToList() switch
    {
        [{ } events] => new FeedCursor(events, 0),
        [{ } events, { } admin] => new FeedCursor(events, admin),
        _ => null,
    };

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Events}:{Admin}");

    private static long? NumberOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
