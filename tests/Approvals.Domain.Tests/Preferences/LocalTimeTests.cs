using System.Globalization;
using Approvals.Domain.Preferences;

namespace Approvals.Domain.Tests.Preferences;

public sealed class LocalTimeTests
{
    [Theory]
    [InlineData("Europe/Berlin")]
    [InlineData("America/Argentina/Buenos_Aires")]
    [InlineData("America/Port-au-Prince")]
    [InlineData("Asia/Kolkata")]
    [InlineData("Asia/Calcutta")]
    [InlineData("Europe/Kyiv")]
    [InlineData("US/Pacific")]
    [InlineData("Etc/UTC")]
    [InlineData("Etc/GMT+5")]
    [InlineData("UTC")]
    [InlineData("CET")]
    [InlineData("Antarctica/Troll")]
    public void Time_zone_is_found_by_its_name(string name)
    {
        LocalTime.Zone(name)!.Id.ShouldBe(name);
        LocalTime.FindError(name).ShouldBeNull();
    }

    [Theory]
    [InlineData("europe/berlin", "Europe/Berlin")]
    [InlineData("EUROPE/BERLIN", "Europe/Berlin")]
    [InlineData(" Europe/Berlin", "Europe/Berlin")]
    [InlineData("Berlin", "Europe/Berlin")]
    [InlineData("new york", "America/New_York")]
    [InlineData("utc", "UTC")]
    [InlineData("W. Europe Standard Time", "Europe/Berlin")]
    [InlineData("Pacific Standard Time", "America/Los_Angeles")]
    [InlineData("Europe//Berlin", null)]
    [InlineData("Europe", null)]
    [InlineData("Middle/Earth", null)]
    [InlineData("+01:00", null)]
    [InlineData("UTC+1", null)]
    [InlineData("UTC+01", null)]
    [InlineData("Factory", null)]
    [InlineData("posix/Europe/Berlin", null)]
    [InlineData("right/Europe/Berlin", null)]
    [InlineData("localtime", null)]
    [InlineData("posixrules", null)]
    [InlineData("../../../etc/passwd", null)]
    [InlineData("Europe/../Europe/Berlin", null)]
    [InlineData("Europe/Berlin\0", null)]
    [InlineData("", null)]
    [InlineData("   ", null)]
    [InlineData(null, null)]
    public void Unknown_time_zone_is_refused_with_a_suggestion(string? name, string? meant)
    {
        LocalTime.Zone(name).ShouldBeNull();
        LocalTime.FindError(name).ShouldBe("Must be a time zone, such as Europe/Berlin." + (meant is null ? "" : $" Did you mean {meant}?"));
    }

    [Theory]
    [InlineData("UTC", "31 Jan 2027, 09:30 UTC")]
    [InlineData("Europe/London", "31 Jan 2027, 09:30 UTC")]
    [InlineData("Europe/Berlin", "31 Jan 2027, 10:30 UTC+1")]
    [InlineData("America/New_York", "31 Jan 2027, 04:30 UTC-5")]
    [InlineData("Asia/Kolkata", "31 Jan 2027, 15:00 UTC+5:30")]
    [InlineData("America/St_Johns", "31 Jan 2027, 06:00 UTC-3:30")]
    [InlineData("Pacific/Marquesas", "31 Jan 2027, 00:00 UTC-9:30")]
    [InlineData("Pacific/Kiritimati", "31 Jan 2027, 23:30 UTC+14")]
    public void Time_for_people_names_its_offset(string zone, string text) =>
        LocalTime.Text(new DateTimeOffset(2027, 1, 31, 9, 30, 0, TimeSpan.Zero), LocalTime.Zone(zone)!).ShouldBe(text);

    [Theory]
    [InlineData("Europe/Berlin", "2027-03-28 01:59", "2027-03-28T00:59Z", "2027-03-28T00:59Z")]
    [InlineData("Europe/Berlin", "2027-03-28 02:00", "2027-03-28T01:00Z", "2027-03-28T01:00Z")]
    [InlineData("Europe/Berlin", "2027-03-28 02:30", "2027-03-28T01:30Z", "2027-03-28T01:30Z")]
    [InlineData("Europe/Berlin", "2027-03-28 03:00", "2027-03-28T01:00Z", "2027-03-28T01:00Z")]
    [InlineData("Europe/Berlin", "2027-10-31 01:59", "2027-10-30T23:59Z", "2027-10-30T23:59Z")]
    [InlineData("Europe/Berlin", "2027-10-31 02:30", "2027-10-31T00:30Z", "2027-10-31T01:30Z")]
    [InlineData("Europe/Berlin", "2027-10-31 03:00", "2027-10-31T02:00Z", "2027-10-31T02:00Z")]
    // Lord Howe changes its clock by half an hour.
    [InlineData("Australia/Lord_Howe", "2027-10-03 02:15", "2027-10-02T15:45Z", "2027-10-02T15:45Z")]
    [InlineData("Australia/Lord_Howe", "2027-04-04 01:45", "2027-04-03T14:45Z", "2027-04-03T15:15Z")]
    // Troll changes its clock by two hours.
    [InlineData("Antarctica/Troll", "2027-03-28 02:30", "2027-03-28T02:30Z", "2027-03-28T02:30Z")]
    [InlineData("America/New_York", "2027-03-14 02:30", "2027-03-14T07:30Z", "2027-03-14T07:30Z")]
    [InlineData("America/Sao_Paulo", "2018-11-04 00:30", "2018-11-04T03:30Z", "2018-11-04T03:30Z")]
    // The database gives Dublin and Casablanca a negative daylight saving time.
    [InlineData("Europe/Dublin", "2025-10-26 01:30", "2025-10-26T00:30Z", "2025-10-26T01:30Z")]
    [InlineData("Africa/Casablanca", "2025-02-23 02:30", "2025-02-23T01:30Z", "2025-02-23T02:30Z")]
    // These clocks do not change.
    [InlineData("Asia/Kathmandu", "2027-06-01 12:00", "2027-06-01T06:15Z", "2027-06-01T06:15Z")]
    [InlineData("UTC", "2027-03-28 02:30", "2027-03-28T02:30Z", "2027-03-28T02:30Z")]
    public void Local_time_has_an_instant_also_when_the_clock_changes(string zone, string local, string first, string last)
    {
        var reading = DateTime.ParseExact(local, "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        LocalTime.Instant(reading, LocalTime.Zone(zone)!, last: false).ShouldBe(DateTimeOffset.Parse(first, CultureInfo.InvariantCulture));
        LocalTime.Instant(reading, LocalTime.Zone(zone)!, last: true).ShouldBe(DateTimeOffset.Parse(last, CultureInfo.InvariantCulture));
    }

    [Theory]
    [InlineData("America/New_York", "9999-12-31 23:59")]
    [InlineData("Asia/Tokyo", "0001-01-01 00:00")]
    public void Local_time_outside_the_calendar_has_no_instant(string zone, string local) =>
        LocalTime.Instant(DateTime.ParseExact(local, "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture), LocalTime.Zone(zone)!, last: false).ShouldBeNull();

    [Fact]
    public void First_and_last_local_time_of_the_calendar_have_an_instant()
    {
        var utc = LocalTime.Zone("UTC")!;
        LocalTime.Instant(DateTime.MinValue, utc, last: false).ShouldBe(DateTimeOffset.MinValue);
        LocalTime.Instant(DateTime.MaxValue, utc, last: false).ShouldBe(DateTimeOffset.MaxValue);
    }

    [Theory]
    [InlineData("America/New_York", "0001-01-01T00:00Z", "1 Jan 0001, 00:00 UTC")]
    [InlineData("Asia/Manila", "1800-01-02T00:00Z", "1 Jan 1800, 08:04 UTC-15:56")]
    [InlineData("Europe/Berlin", "9999-12-31T23:59Z", "31 Dec 9999, 23:59 UTC")]
    public void Any_instant_can_be_shown(string zone, string instant, string text) =>
        LocalTime.Text(DateTimeOffset.Parse(instant, CultureInfo.InvariantCulture), LocalTime.Zone(zone)!).ShouldBe(text);

    [Fact]
    public void Time_zones_are_listed_in_alphabetical_order() => LocalTime.Zones.ShouldBe(LocalTime.Zones.Order(StringComparer.Ordinal));

    [Fact]
    public void Every_listed_time_zone_is_valid() => LocalTime.Zones.Where(name => LocalTime.FindError(name) is not null).ShouldBeEmpty();
}
