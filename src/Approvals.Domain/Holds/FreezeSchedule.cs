using System.Security.Cryptography;
using System.Text;
using Approvals.Domain.Preferences;

namespace Approvals.Domain.Holds;

/// <summary>A freeze that repeats every week. It holds nothing directly. Its occurrences are stored as ordinary freezes.</summary>
public sealed record FreezeSchedule : FreezeTerms
{
    /// <summary>One week more than the promised eight, so that the promise also holds between two writes.</summary>
    public static TimeSpan Horizon { get; } = TimeSpan.FromDays(9 * 7);

    /// <summary>The IANA name of the time zone in which <see cref="Weekly"/> is read.</summary>
    public required string TimeZone { get; init; }

    /// <summary>At least one span.</summary>
    public required IReadOnlyList<WeeklySpan> Weekly { get; init; }

    /// <summary>The length of the longest occurrence in a week without a clock change.</summary>
    public TimeSpan LongestOccurrence => WeeklySpan.Merge(Weekly).Max(span => span.Length);

    /// <summary>True if both plan the same freezes. The order of names and spans does not matter.</summary>
    public bool IsSameAs(FreezeSchedule other) =>
        HasSameReasonAndScope(other)
        && TimeZone == other.TimeZone
        && WeeklySpan.Merge(Weekly).ToHashSet().SetEquals(WeeklySpan.Merge(other.Weekly));

    /// <summary>The current occurrence and those that start within the <see cref="Horizon"/>, earliest first.</summary>
    /// <remarks>A local time that is skipped or occurs twice is read in the way that makes the freeze longer.</remarks>
    /// <returns>An empty list if this version does not know the time zone.</returns>
    public IReadOnlyList<Freeze> OccurrencesAt(DateTimeOffset now)
    {
        if (LocalTime.Zone(TimeZone) is not { } zone)
            return [];

        var spans = WeeklySpan.Merge(Weekly);
        var today = LocalTime.ToLocalTime(now, zone).Date;
        var thisMonday = today.AddDays(-(((int)today.DayOfWeek + 6) % 7));
        // The range has a margin on both sides, because a span can begin in an earlier week, and a clock change can move it.
        var mondays = Enumerable.Range(-2, (Horizon.Days / 7) + 4).Select(week => thisMonday.AddDays(7 * week));
        return
        [
            .. mondays.SelectMany(monday => spans.Select(span => OccurrenceOf(span, monday, zone, now)))
                .Where(freeze => freeze.Until > now && freeze.From < now + Horizon)
                .OrderBy(freeze => freeze.From),
        ];
    }

    private Freeze OccurrenceOf(WeeklySpan span, DateTime monday, NamedTimeZone zone, DateTimeOffset now)
    {
        var localStart = monday.AddMinutes(span.From.Minute);
        var start = LocalTime.EarliestInstant(localStart, zone);
        return new Freeze
        {
            Id = IdOf(localStart),
            ScheduleId = Id,
            Reason = Reason,
            Policies = Policies,
            Except = Except,
            Environments = Environments,
            Services = Services,
            // A freeze cannot apply retroactively.
            From = start > now ? start : now,
            Until = LocalTime.Instant(localStart + span.Length, zone, last: true),
            CreatedBy = CreatedBy,
            CreatedAt = now,
        };
    }

    /// <summary>
    /// Every node derives the same ID, even with another version of the time zone database. An occurrence is therefore stored once, and
    /// does not return after a lift. Never change this calculation.
    /// </summary>
    private Guid IdOf(DateTime localStart)
    {
        var name = FormattableString.Invariant($"{Id:D} {localStart:yyyy-MM-dd HH:mm}");
        return new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(name)).AsSpan(0, 16));
    }
}
