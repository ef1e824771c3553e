namespace Approvals.Domain.Holds;

/// <summary>A part of every week. It can cross the end of the week, and covers the whole week if both times are equal.</summary>
public sealed record WeeklySpan(WeeklyTime From, WeeklyTime Until)
{
    private const int Week = WeeklyTime.MinutesPerWeek;
    private const string Separator = " to ";

    /// <summary>The length in a week without a clock change.</summary>
    public TimeSpan Length => TimeSpan.FromMinutes(Minutes);

    private int Minutes => Until.Minute > From.Minute ? Until.Minute - From.Minute : Until.Minute - From.Minute + Week;

    /// <summary>Reads the result of <see cref="ToString"/>.</summary>
    /// <exception cref="FormatException">The text is not a span.</exception>
    public static WeeklySpan Parse(string text) => text.Split(Separator).Select(WeeklyTime.Parse).ToList() is [{ } from, { } until]
        ? new WeeklySpan(from, until)
        : throw new FormatException($"'{text}' is not a weekly span.");

    /// <summary>Joins the spans that overlap or adjoin, so that each uninterrupted period is one freeze.</summary>
    public static IReadOnlyList<WeeklySpan> Merge(IReadOnlyList<WeeklySpan> spans)
    {
        var starts = spans.Select(span => span.From).Where(time => !IsCovered(time.Minute - 1)).Distinct().ToList();
        var ends = spans.Select(span => span.Until).Where(time => !IsCovered(time.Minute)).ToList();
        var coversWholeWeek = starts.Count == 0;
        if (coversWholeWeek)
            return [new WeeklySpan(spans[0].From, spans[0].From)];
        return [.. starts.Select(start => ends.Select(end => new WeeklySpan(start, end)).MinBy(span => span.Minutes)!)];

        bool IsCovered(int minute) => spans.Any(span => (minute - span.From.Minute + Week) % Week < span.Minutes);
    }

    public override string ToString() => $"{From}{Separator}{Until}";
}
