using System.Globalization;
using System.Text.RegularExpressions;

namespace Approvals.Common.Text;

/// <summary>Reads durations: <c>250ms</c>, <c>30s</c>, <c>5m</c>, <c>1h30m</c>, <c>7d</c>, <c>00:30:00</c>, or a plain number of milliseconds.</summary>
public static partial class Duration
{
    /// <summary>The timeout of a request that has no deadline.</summary>
    public const string Never = "never";

    /// <summary>Ten years, which is also the longest timeout that a request may have.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromDays(3650);

    /// <summary>A hundred years, for how long something is kept. Laws ask for thirty years and more.</summary>
    public static readonly TimeSpan LongestRetention = TimeSpan.FromDays(36_525);

    public static bool TryParse(string text, out TimeSpan value) => TryParse(text, Longest, out value);

    public static bool TryParse(string text, TimeSpan longest, out TimeSpan value)
    {
        text = text.Trim();
        value = default;
        if (text.Contains(':', StringComparison.Ordinal))
            return TimeSpan.TryParseExact(text, "c", CultureInfo.InvariantCulture, out value) && value >= TimeSpan.Zero && value <= longest;
        var parts = Part().Matches(text);
        if (parts.Count == 0 || parts.Sum(part => part.Length) != text.Length)
            return false;
        var milliseconds = 0m;
        foreach (Match part in parts)
        {
            // Only a plain number may omit its unit, because "1h30" could mean minutes or milliseconds.
            if (UnitOf(part.Groups["unit"].Value) is not { } unit || (parts.Count > 1 && part.Groups["unit"].Length == 0)
                || !decimal.TryParse(part.Groups["count"].ValueSpan, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count)
                || count > 10_000_000_000_000m)
                return false;
            milliseconds += count * (decimal)unit.TotalMilliseconds;
        }

        if (milliseconds > (decimal)longest.TotalMilliseconds)
            return false;
        value = TimeSpan.FromMilliseconds((double)milliseconds);
        return true;
    }

    /// <summary>True for a valid duration that is read as milliseconds because it has no unit. Zero needs no unit.</summary>
    public static bool LacksUnit(string text) =>
        text.Trim().All(character => character is '.' or (>= '0' and <= '9'))
        && TryParse(text, LongestRetention, out var value)
        && value > TimeSpan.Zero;

    /// <summary>True for a plain number below 1000. A person who types <c>30</c> does not mean milliseconds.</summary>
    public static bool NeedsUnit(string text) => LacksUnit(text) && TryParse(text, out var value) && value < TimeSpan.FromSeconds(1);

    [GeneratedRegex("(?<count>[0-9.]+)(?<unit>[A-Za-z]*)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Part();

    private static TimeSpan? UnitOf(string suffix) => suffix.ToLowerInvariant() switch
    {
        "" or "ms" => TimeSpan.FromMilliseconds(1),
        "s" => TimeSpan.FromSeconds(1),
        "m" => TimeSpan.FromMinutes(1),
        "h" => TimeSpan.FromHours(1),
        "d" => TimeSpan.FromDays(1),
        _ => null,
    };
}
