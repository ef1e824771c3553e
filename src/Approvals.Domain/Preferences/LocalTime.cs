using System.Globalization;

namespace Approvals.Domain.Preferences;

/// <summary>
/// Finds time zones by their IANA names, and converts between local times and instants. A local time that is skipped because the clock is put forward
/// is read with the offset from before the change. A local time that occurs twice because the clock is put back stands for two instants, and the
/// caller chooses one.
/// </summary>
public static class LocalTime
{
    private const int MaxName = 100;

    /// <summary>Files beside the IANA database that the system would open under these names. Their content depends on the machine.</summary>
    private static readonly string[] NoZones = ["localtime", "posixrules", "Factory"];

    /// <summary>Names that people can choose from, in order. <see cref="Zone"/> accepts a few more.</summary>
    public static IReadOnlyList<string> Zones => Names.All;

    /// <summary>
    /// The time zone with this name; null if there is none. Only the exact spelling is accepted, because whether the system accepts another one
    /// depends on earlier look-ups.
    /// </summary>
    public static TimeZoneInfo? Zone(string? name) =>
        name is { Length: > 0 and <= MaxName } && IsName(name) && TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone) && zone.HasIanaId && zone.Id == name ? zone : null;

    /// <summary>
    /// A sentence that says what is wrong with the name, and which name may have been meant. Null if it is the name of a time zone.
    /// </summary>
    public static string? FindError(string? name) =>
        Zone(name) is null ? WithSuggestion("Must be a time zone, such as Europe/Berlin.", name) : null;

    /// <summary>Like <see cref="FindError"/>, but also refuses abbreviations such as EST, which can ignore daylight saving time.</summary>
    internal static string? FindLocationError(string? name) => Zone(name) is { } zone && IsLocationOrUtc(zone.Id)
        ? null
        : WithSuggestion("Must be UTC or an Area/Location name, such as Europe/Berlin or America/New_York.", name);

    /// <summary>The instant of a local time, in UTC; null if it is outside the range of <see cref="DateTimeOffset"/>.</summary>
    /// <param name="last">Which instant to take if the local time occurs twice: true for the later one.</param>
    public static DateTimeOffset? Instant(DateTime local, TimeZoneInfo zone, bool last)
    {
        local = DateTime.SpecifyKind(local, DateTimeKind.Unspecified);
        var offset = OffsetAt(local, zone, last);
        var ticks = local.Ticks - offset.Ticks;
        return ticks >= DateTime.MinValue.Ticks && ticks <= DateTime.MaxValue.Ticks ? new DateTimeOffset(ticks, TimeSpan.Zero) : null;
    }

    /// <summary>The earliest instant that a local time can mean. A skipped time is read with the offset from after the change.</summary>
    internal static DateTimeOffset EarliestInstant(DateTime local, TimeZoneInfo zone)
    {
        var valid = local;
        while (zone.IsInvalidTime(valid))
            valid = valid.AddMinutes(15);
        return Instant(valid, zone, last: false)!.Value - (valid - local);
    }

    /// <summary>The local time of an instant.</summary>
    public static DateTime ToLocalTime(DateTimeOffset instant, TimeZoneInfo zone) => TimeZoneInfo.ConvertTime(instant, zone).DateTime;

    /// <summary>An instant for people to read: <c>31 Jan 2027, 10:30 UTC+1</c>.</summary>
    public static string Text(DateTimeOffset instant, TimeZoneInfo zone) => Text(instant, zone, "HH:mm");

    /// <summary>Keeps the seconds and their fraction, for a value that approvers decide on.</summary>
    public static string ExactText(DateTimeOffset instant, TimeZoneInfo zone) =>
        Text(instant, zone, instant.Ticks % TimeSpan.TicksPerMinute == 0 ? "HH:mm" : "HH:mm:ss.FFFFFFF");

    private static string Text(DateTimeOffset instant, TimeZoneInfo zone, string clock)
    {
        var local = TimeZoneInfo.ConvertTime(instant, zone);
        var (hours, minutes) = (local.Offset.Hours, Math.Abs(local.Offset.Minutes));
        var offset = local.Offset == TimeSpan.Zero ? "" : $"{(local.Offset < TimeSpan.Zero ? '-' : '+')}{Math.Abs(hours)}{(minutes == 0 ? "" : $":{minutes:00}")}";
        return $"{local.ToString("d MMM yyyy, " + clock, CultureInfo.InvariantCulture)} UTC{offset}";
    }

    private static TimeSpan OffsetAt(DateTime local, TimeZoneInfo zone, bool last)
    {
        if (zone.IsAmbiguousTime(local))
        {
            var offsets = zone.GetAmbiguousTimeOffsets(local);
            return last ? offsets.Min() : offsets.Max();
        }

        // Goes back to a time before the clock was put forward. A quarter of an hour divides every such change.
        var valid = local;
        while (zone.IsInvalidTime(valid))
            valid = valid.AddMinutes(-15);
        return zone.GetUtcOffset(valid);
    }

    private static bool IsName(string name) =>
        name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '/' or '_' or '-' or '+') && char.IsAsciiLetter(name[0])
        && !name.Contains("//", StringComparison.Ordinal) && !name.StartsWith("posix/", StringComparison.Ordinal) && !name.StartsWith("right/", StringComparison.Ordinal)
        && !NoZones.Contains(name);

    private static bool IsLocationOrUtc(string name) => name.Contains('/', StringComparison.Ordinal) || name == "UTC";

    private static string WithSuggestion(string error, string? name) =>
        SuggestionFor(name) is { } suggestion ? $"{error} Did you mean {suggestion}?" : error;

    private static string? SuggestionFor(string? name)
    {
        if (string.IsNullOrWhiteSpace(name) || name.Length > MaxName)
            return null;
        var asked = name.Trim().Replace(' ', '_');
        return Zones.FirstOrDefault(zone => string.Equals(zone, asked, StringComparison.OrdinalIgnoreCase))
            ?? Zones.FirstOrDefault(zone => zone.EndsWith("/" + asked, StringComparison.OrdinalIgnoreCase))
            ?? (TimeZoneInfo.TryConvertWindowsIdToIanaId(name.Trim(), out var iana) ? iana : null);
    }

    // In its own class, so that the whole database is read only when the list is first needed.
    private static class Names
    {
        public static readonly IReadOnlyList<string> All =
        [
            .. TimeZoneInfo.GetSystemTimeZones().Select(zone => zone.Id).Where(IsName)
                .Where(IsLocationOrUtc).Order(StringComparer.Ordinal),
        ];
    }
}
