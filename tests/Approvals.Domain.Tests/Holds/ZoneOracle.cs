using System.Globalization;

namespace Approvals.Domain.Tests.Holds;

/// <summary>
/// The offsets of four time zones in 2025 and 2026, as <c>zdump -V -c 2025,2027 ZONE</c> lists them. It uses neither
/// <see cref="TimeZoneInfo"/> nor the product's code. The years are past, so updates of the time zone database cannot change them.
/// </summary>
/// <param name="FirstOffset">The offset on 1 January 2025, in minutes.</param>
/// <param name="OtherOffset">Each of the <paramref name="Changes"/> switches between the two offsets.</param>
internal sealed record ZoneOracle(int FirstOffset, int OtherOffset, params string[] Changes)
{
    public static IReadOnlyDictionary<string, ZoneOracle> All { get; } = new Dictionary<string, ZoneOracle>(StringComparer.Ordinal)
    {
        ["Europe/Berlin"] = new(60, 120, "2025-03-30T01:00Z", "2025-10-26T01:00Z", "2026-03-29T01:00Z", "2026-10-25T01:00Z"),
        ["Australia/Sydney"] = new(660, 600, "2025-04-05T16:00Z", "2025-10-04T16:00Z", "2026-04-04T16:00Z", "2026-10-03T16:00Z"),
        ["Asia/Kathmandu"] = new(345, 345),
        ["America/Santiago"] = new(-180, -240, "2025-04-06T03:00Z", "2025-09-07T04:00Z", "2026-04-05T03:00Z", "2026-09-06T04:00Z"),
    };

    /// <summary>The instants at which clocks show this time. If clocks skip the time, these are the instants by both offsets.</summary>
    public IReadOnlyList<DateTimeOffset> Readings(DateTime local)
    {
        int[] offsets = [FirstOffset, OtherOffset];
        var shown = offsets.Where(offset => OffsetAt(InstantBy(offset)) == offset).ToArray();
        return [.. (shown.Length > 0 ? shown : offsets).Select(InstantBy)];

        DateTimeOffset InstantBy(int offset) => new(local.AddMinutes(-offset), TimeSpan.Zero);
    }

    private int OffsetAt(DateTimeOffset instant)
    {
        var passed = Changes.Count(change => DateTimeOffset.Parse(change, CultureInfo.InvariantCulture) <= instant);
        return passed % 2 == 0 ? FirstOffset : OtherOffset;
    }
}
