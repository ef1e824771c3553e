using System.Globalization;

namespace Approvals.Domain.Preferences;

/// <summary>
/// Finds time zones by their IANA names, and converts between local times and instants. A local time that is skipped because the clock is put forward
/// is read with the offset from before the change. A local time that occurs twice because the clock is put back stands for two instants, and the
/// caller chooses one.
/// </summary>
public static class LocalTime
{
    private static readonly Lazy<IReadOnlyList<string>> Names =
        new(() => [.. NamedTimeZone.LocationNames.Append(NamedTimeZone.Utc.Id).Order(StringComparer.Ordinal)]);

    /// <summary>Names that people can choose from, in order. <see cref="Zone"/> also accepts legacy names.</summary>
    public static IReadOnlyList<string> Zones => Names.Value;

    /// <summary>The time zone with exactly this name; null if there is none.</summary>
    public static NamedTimeZone? Zone(string? name) => name is null ? null : NamedTimeZone.Find(name);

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
    public static DateTimeOffset? Instant(DateTime local, NamedTimeZone zone, bool last)
    {
        var (before, after) = zone.OffsetsAround(local);
        var offset = last && zone.IsAmbiguousTime(local) ? after : before;
        var ticks = local.Ticks - offset.Ticks;
        return IsInCalendar(ticks) ? new DateTimeOffset(ticks, TimeSpan.Zero) : null;
    }

    /// <summary>The earliest instant that a local time can mean. A skipped time is read with the offset from after the change.</summary>
    internal static DateTimeOffset EarliestInstant(DateTime local, NamedTimeZone zone)
    {
        var (before, after) = zone.OffsetsAround(local);
        return new DateTimeOffset(local.Ticks - Math.Max(before.Ticks, after.Ticks), TimeSpan.Zero);
    }

    /// <summary>The local time of an instant.</summary>
    public static DateTime ToLocalTime(DateTimeOffset instant, NamedTimeZone zone) => new(instant.UtcTicks + OffsetAt(instant, zone).Ticks);

    /// <summary>An instant for people to read: <c>31 Jan 2027, 10:30 UTC+1</c>.</summary>
    public static string Text(DateTimeOffset instant, NamedTimeZone zone) => Text(instant, zone, "HH:mm");

    /// <summary>Keeps the seconds and their fraction, for a value that approvers decide on.</summary>
    public static string ExactText(DateTimeOffset instant, NamedTimeZone zone) =>
        Text(instant, zone, instant.Ticks % TimeSpan.TicksPerMinute == 0 ? "HH:mm" : "HH:mm:ss.FFFFFFF");

    private static string Text(DateTimeOffset instant, NamedTimeZone zone, string clock)
    {
        var local = ToLocalTime(instant, zone).ToString("d MMM yyyy, " + clock, CultureInfo.InvariantCulture);
        var offset = OffsetAt(instant, zone);
        if (offset == TimeSpan.Zero)
            return $"{local} UTC";

        var sign = offset < TimeSpan.Zero ? '-' : '+';
        var format = offset.Minutes == 0 ? "%h" : @"h\:mm";
        return $"{local} UTC{sign}{offset.ToString(format, CultureInfo.InvariantCulture)}";
    }

    /// <summary>Falls back to UTC if the local time would be before the year 1 or after the year 9999.</summary>
    private static TimeSpan OffsetAt(DateTimeOffset instant, NamedTimeZone zone)
    {
        var offset = zone.GetUtcOffset(instant);
        return IsInCalendar(instant.UtcTicks + offset.Ticks) ? offset : TimeSpan.Zero;
    }

    private static bool IsInCalendar(long ticks) => ticks >= DateTime.MinValue.Ticks && ticks <= DateTime.MaxValue.Ticks;

    private static bool IsLocationOrUtc(string name) => name.Contains('/', StringComparison.Ordinal) || name == "UTC";

    private static string WithSuggestion(string error, string? name) =>
        SuggestionFor(name) is { } suggestion ? $"{error} Did you mean {suggestion}?" : error;

    private static string? SuggestionFor(string? name)
    {
        if (string.IsNullOrWhiteSpace(name))
            return null;
        var asked = name.Trim().Replace(' ', '_');
        return Zones.FirstOrDefault(zone => string.Equals(zone, asked, StringComparison.OrdinalIgnoreCase))
            ?? Zones.FirstOrDefault(zone => zone.EndsWith("/" + asked, StringComparison.OrdinalIgnoreCase))
            ?? NamedTimeZone.NameOfWindowsZone(name.Trim());
    }
}
