using System.Globalization;
using Approvals.Domain.Holds;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Holds;

public sealed class FreezeScheduleTests
{
    private static readonly DateTimeOffset First = new(2025, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Last = First.AddYears(2);

    /// <summary>Berlin and Sydney change their clocks between 02:00 and 03:00 on a Sunday, and Santiago at midnight.</summary>
    private static readonly string[] Spans =
    [
        "fri 16:00-mon 08:00", "sun 22:00-sun 21:00", "sun 02:30-sun 09:00", "sat 12:00-sun 02:30", "sun 02:00-sun 03:00",
        "sun 03:00-mon 00:00", "sat 12:00-sun 02:00", "sun 02:15-sun 02:45", "sat 23:30-sun 00:30", "sun 00:30-sun 09:00",
        "sat 12:00-sat 23:30", "sat 23:00-sun 00:00", "sun 00:00-sun 01:00", "sun 01:00-sun 01:59", "sat 23:59-sun 00:59",
    ];

    public static TheoryData<string> Zones => [.. ZoneOracle.All.Keys];

    [Theory]
    [MemberData(nameof(Zones))]
    public void Occurrences_of_two_years_match_the_time_zone_database(string zone)
    {
        foreach (var span in Spans)
            WrittenInTwoYears(Schedule(zone, span)).ShouldBe(Expected(zone, span), span);
    }

    [Theory]
    [MemberData(nameof(Zones))]
    public void Adjoining_and_overlapping_spans_are_one_freeze(string zone)
    {
        var schedule = Schedule(
            zone, "sun 02:30-mon 00:00", "fri 16:00-sun 00:00", "sun 00:00-sun 02:30", "mon 00:00-mon 08:00", "sat 09:00-sat 10:00");

        WrittenInTwoYears(schedule).ShouldBe(Expected(zone, "fri 16:00-mon 08:00"));
        schedule.LongestOccurrence.ShouldBe(TimeSpan.FromHours(64));
    }

    [Theory]
    [MemberData(nameof(Zones))]
    public void Spans_that_cover_the_whole_week_leave_no_gap(string zone)
    {
        foreach (var seam in (string[])["sun 02:30", "sun 00:00", "sat 23:30"])
        {
            var periods = WrittenInTwoYears(Schedule(zone, $"{seam}-wed 12:00", $"wed 12:00-{seam}"));

            periods.Count.ShouldBeGreaterThan(100);
            periods.Zip(periods.Skip(1)).ShouldAllBe(pair => pair.Second.From <= pair.First.Until);
        }
    }

    [Fact]
    public void Separate_spans_are_separate_freezes() =>
        WrittenInTwoYears(Schedule("Europe/Berlin", "tue 18:00-wed 08:00", "wed 08:01-wed 09:00")).ShouldBe(
            Expected("Europe/Berlin", "tue 18:00-wed 08:00").Concat(Expected("Europe/Berlin", "wed 08:01-wed 09:00")).Order());

    [Fact]
    public void Current_occurrence_starts_now_and_keeps_the_ID_that_it_had_when_it_was_planned()
    {
        var schedule = Schedule("Europe/Berlin", "fri 16:00-mon 08:00");
        var sunday = First.AddDays(4);

        var occurrences = schedule.OccurrencesAt(sunday);

        (occurrences[0].Id, occurrences[0].From).ShouldBe((schedule.OccurrencesAt(First)[0].Id, sunday));
        occurrences[^1].From.ShouldBeGreaterThan(sunday.AddDays(8 * 7));
    }

    [Fact]
    public void Occurrence_IDs_never_change() =>
        Schedule("UTC", "fri 16:00-mon 08:00").OccurrencesAt(First)[0].Id.ShouldBe(Guid.Parse("bbb0181c-e9b2-a33f-9ab1-91178751ab50"));

    [Theory]
    [InlineData("Berlin", "fri 16:00-mon 08:00", "timeZone")]
    [InlineData("EST", "fri 16:00-mon 08:00", "timeZone")]
    [InlineData("CET", "fri 16:00-mon 08:00", "timeZone")]
    [InlineData("EST5EDT", "fri 16:00-mon 08:00", "timeZone")]
    [InlineData("UTC", "16:00-mon 08:00", "weekly[0].from")]
    [InlineData("UTC", "fry 16:00-mon 08:00", "weekly[0].from")]
    [InlineData("UTC", "fri 16:00-mon 24:00", "weekly[0].until")]
    [InlineData("UTC", "Friday 8:00-fri 08:00", "weekly[0].until")]
    public void Invalid_field_is_named(string zone, string span, string field) => ErrorsOf(Spec(zone, span)).ShouldBe([field]);

    [Fact]
    public void Missing_fields_are_named()
    {
        ErrorsOf(new FreezeScheduleSpec()).ShouldBe(["reason", "timeZone", "weekly"]);
        ErrorsOf(Spec("UTC") with { Weekly = [null] }).ShouldBe(["weekly[0].from", "weekly[0].until"]);
        ErrorsOf(Spec("UTC", Spans)).ShouldBe(["weekly"]);
    }

    [Fact]
    public void Schedules_are_the_same_if_they_plan_the_same_freezes()
    {
        var schedule = Schedule("UTC", "fri 16:00-mon 08:00", "wed 18:00-thu 08:00") with { Policies = ["api", "web"] };
        var rewritten = Schedule("UTC", "Wednesday 18:00-thu 8:00", "fri 16:00-sun 00:00", "sun 00:00-mon 08:00");

        schedule.IsSameAs(rewritten with { Policies = ["web", "api"] }).ShouldBeTrue();
        FreezeSchedule[] others =
        [
            schedule with { Reason = "Nights" }, schedule with { TimeZone = "Europe/Berlin" }, schedule with { Policies = ["api"] },
            schedule with { Policies = null, Except = ["api", "web"] }, schedule with { Weekly = [schedule.Weekly[0]] },
        ];
        others.ShouldAllBe(other => !schedule.IsSameAs(other));
    }

    private static FreezeScheduleSpec Spec(string zone, params string[] spans) => new()
    {
        Reason = "Weekend",
        TimeZone = zone,
        Weekly = [.. spans.Select(span => span.Split('-')).Select(times => new WeeklySpanSpec(times[0], times[1]))],
    };

    private static FreezeSchedule Schedule(string zone, params string[] spans) =>
        Spec(zone, spans).Read(Guid.Empty, Operator.Self, First, new ValidationErrors()).ShouldNotBeNull();

    private static IEnumerable<string> ErrorsOf(FreezeScheduleSpec spec)
    {
        var errors = new ValidationErrors();
        spec.Read(Guid.Empty, Operator.Self, First, errors).ShouldBeNull();
        return errors.ToErrors().Keys;
    }

    /// <summary>Plays a writer that runs every 11 days, and so on every day of the week, and keeps the first freeze of each ID.</summary>
    private static List<(DateTimeOffset From, DateTimeOffset Until)> WrittenInTwoYears(FreezeSchedule schedule) =>
    [
        .. Enumerable.Range(-2, 70).SelectMany(run => schedule.OccurrencesAt(First.AddDays(11 * run)))
            .DistinctBy(freeze => freeze.Id)
            .Select(freeze => (freeze.From, Until: freeze.Until!.Value))
            .Where(period => period.From >= First && period.From < Last),
    ];

    /// <summary>Walks through the calendar, and takes the earliest reading of each start and the latest reading of its end.</summary>
    private static List<(DateTimeOffset From, DateTimeOffset Until)> Expected(string zone, string span)
    {
        var times = span.Split('-');
        var oracle = ZoneOracle.All[zone];
        var periods = new List<(DateTimeOffset From, DateTimeOffset Until)>();
        for (var start = Next(times[0], First.DateTime.AddDays(-7)); start.Year <= Last.Year; start = Next(times[0], start))
            periods.Add((oracle.Readings(start).Min(), oracle.Readings(Next(times[1], start)).Max()));
        return periods.FindAll(period => period.From >= First && period.From < Last);
    }

    private static DateTime Next(string time, DateTime after) => Enumerable.Range(0, 8)
        .Select(days => after.Date.AddDays(days) + TimeSpan.Parse(time[4..], CultureInfo.InvariantCulture))
        .First(local => local > after && local.DayOfWeek.ToString().StartsWith(time[..3], StringComparison.OrdinalIgnoreCase));
}
