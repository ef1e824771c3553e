using System.Globalization;
using Approvals.Domain.Holds;
using Approvals.Domain.Preferences;
using Xunit.Abstractions;

namespace Approvals.Domain.Tests.Holds;

/// <summary>
/// Compares weekly freezes with the clock changes that <c>record_clock_changes.py</c> has recorded from Python's zoneinfo.
/// The year is past, and the host's data is not read, so the result does not depend on the host.
/// </summary>
public sealed class EveryZoneTests(ITestOutputHelper output)
{
    private static readonly Dictionary<string, ZoneOracle> Recorded =
        File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Holds", "clock-changes.txt"))
            .Where(line => !line.StartsWith('#'))
            .Select(line => line.Split(' '))
            .ToDictionary(words => words[0], OracleOf, StringComparer.Ordinal);

    [Fact]
    public void Every_name_of_the_database_is_found_including_legacy_names()
    {
        Recorded.Keys.ShouldContain("Asia/Calcutta", StringComparer.Ordinal);
        Recorded.Keys.Where(name => LocalTime.Zone(name)?.Id != name).ShouldBeEmpty();
    }

    [Fact]
    public void Freezes_that_start_or_end_around_a_clock_change_match_in_every_zone()
    {
        var windows = (
            from zone in Recorded.Keys
            from time in TimesToCheck(Recorded[zone])
            from start in new[] { time, time.AddDays(-2), time.AddMinutes(-45) }
            select (Zone: zone, Start: start, End: start == time ? time.AddDays(2) : time)).ToList();

        windows.Where(window => !Matches(window.Zone, window.Start, window.End)).ShouldBeEmpty();

        var changes = Recorded.Values.Sum(zone => zone.Changes.Length);
        changes.ShouldBeGreaterThan(300);
        output.WriteLine($"{Recorded.Count} zones, {changes} clock changes, {windows.Count} windows");
    }

    /// <summary>Each quarter of an hour from one hour before a skipped or repeated period until one hour after it.</summary>
    /// <remarks>A zone without a clock change is checked once.</remarks>
    private static IEnumerable<DateTime> TimesToCheck(ZoneOracle zone)
    {
        if (zone.Changes.Length == 0)
            yield return DateTimeOffset.Parse(Recorded["Europe/Berlin"].Changes[0], CultureInfo.InvariantCulture).DateTime;

        var first = Math.Min(zone.FirstOffset, zone.OtherOffset) - 60;
        var last = Math.Max(zone.FirstOffset, zone.OtherOffset) + 60;
        foreach (var change in zone.Changes)
        {
            for (var minutes = first; minutes <= last; minutes += 15)
                yield return DateTimeOffset.Parse(change, CultureInfo.InvariantCulture).DateTime.AddMinutes(minutes);
        }
    }

    private static bool Matches(string zone, DateTime start, DateTime end)
    {
        var from = Recorded[zone].Readings(start).Min();
        var until = Recorded[zone].Readings(end).Max();
        var schedule = new FreezeSchedule
        {
            Id = Guid.Empty,
            Reason = "Weekend",
            TimeZone = zone,
            Weekly = [new WeeklySpan(WeeklyTimeOf(start), WeeklyTimeOf(end))],
            CreatedBy = Operator.Self,
            CreatedAt = from.AddDays(-1),
        };
        var next = schedule.OccurrencesAt(schedule.CreatedAt)[0];
        return next.From == from && next.Until == until;
    }

    private static WeeklyTime WeeklyTimeOf(DateTime local) =>
        WeeklyTime.Parse(local.ToString("ddd HH:mm", CultureInfo.InvariantCulture))!.Value;

    private static ZoneOracle OracleOf(string[] words) => new(Minutes(words[1]), Minutes(words[2]), words[3..]);

    private static int Minutes(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
