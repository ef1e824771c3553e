using NodaTime;
using NodaTime.TimeZones;

namespace Approvals.Domain.Preferences;

/// <summary>A zone of the IANA database. Its rules come from Noda Time's embedded data, so every host agrees (ADR 0034).</summary>
public sealed record NamedTimeZone
{
    private readonly DateTimeZone rules;

    private NamedTimeZone(DateTimeZone rules) => this.rules = rules;

    public static NamedTimeZone Utc { get; } = new(DateTimeZone.Utc);

    /// <summary>The name by which the zone was found. A legacy name, such as <c>Asia/Calcutta</c>, is kept.</summary>
    public string Id => rules.Id;

    /// <summary>The names of the zones that countries use, without legacy names.</summary>
    internal static IEnumerable<string> LocationNames => Database.ZoneLocations!.Select(location => location.ZoneId);

    private static TzdbDateTimeZoneSource Database => TzdbDateTimeZoneSource.Default;

    public TimeSpan GetUtcOffset(DateTimeOffset instant) => InWholeMinutes(rules.GetUtcOffset(Instant.FromDateTimeOffset(instant)));

    /// <summary>True if clocks skip this time when they move forward.</summary>
    public bool IsInvalidTime(DateTime local) => Map(local).Count == 0;

    /// <summary>True if clocks show this time twice when they move back.</summary>
    public bool IsAmbiguousTime(DateTime local) => Map(local).Count == 2;

    internal static NamedTimeZone? Find(string name)
    {
        if (name == Utc.Id)
            return Utc;

        // The provider alone would also accept fixed offsets, such as UTC+01.
        return Database.CanonicalIdMap.ContainsKey(name) ? new NamedTimeZone(DateTimeZoneProviders.Tzdb[name]) : null;
    }

    internal static string? NameOfWindowsZone(string windowsId) => Database.WindowsToTzdbIds.GetValueOrDefault(windowsId);

    /// <summary>The offsets before and after the clock change that skips or repeats this time. They are equal for any other time.</summary>
    internal (TimeSpan Before, TimeSpan After) OffsetsAround(DateTime local)
    {
        var mapping = Map(local);
        return (InWholeMinutes(mapping.EarlyInterval.WallOffset), InWholeMinutes(mapping.LateInterval.WallOffset));
    }

    /// <summary>Some offsets before 1972 have seconds, which ISO 8601 cannot express.</summary>
    private static TimeSpan InWholeMinutes(Offset offset) => TimeSpan.FromMinutes(offset.Seconds / 60);

    private ZoneLocalMapping Map(DateTime local) => rules.MapLocal(LocalDateTime.FromDateTime(local));
}
