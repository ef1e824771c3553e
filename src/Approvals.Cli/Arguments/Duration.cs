using System.CommandLine;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Approvals.Cli.Arguments;

/// <summary>Reads durations as the configuration of the service does: <c>250ms</c>, <c>30s</c>, <c>5m</c>, <c>1h30m</c>, <c>7d</c>, <c>00:30:00</c>.</summary>
internal static partial class Duration
{
    public const string Never = "never";

    private const string Examples = "such as 30s, 5m, 1h30m or 7d";

    private const long LongestMs = 3650 * TimeSpan.MillisecondsPerDay;

    public static Option<TimeSpan?> Option(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "DURATION",
        CustomParser = result =>
        {
            if (Parse(result.Tokens[0].Value, out var error) is { } duration)
                return duration;
            result.AddError(error);
            return null;
        },
    };

    /// <summary>Returns null, and what is wrong, when the text is no duration.</summary>
    public static TimeSpan? Parse(string text, out string error)
    {
        error = $"'{text}' is not a valid duration. Use a value {Examples}.";
        if (text.Contains(':', StringComparison.Ordinal))
            return TimeSpan.TryParseExact(text, "c", CultureInfo.InvariantCulture, out var clock) && clock >= TimeSpan.Zero ? clock : null;
        var parts = Part().Matches(text);
        if (parts.Count == 0 || parts.Sum(part => part.Length) != text.Length)
            return null;
        var milliseconds = 0m;
        foreach (Match part in parts)
        {
            var unit = part.Groups["unit"].Value;
            if (!decimal.TryParse(part.Groups["count"].ValueSpan, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count)
                || count > LongestMs || MillisecondsOf(unit) is not { } factor || (unit.Length == 0 && parts.Count > 1))
                return null;
            // A bare number is in milliseconds everywhere else, which nobody means who writes --timeout 30.
            if (unit.Length == 0 && count is > 0 and < 1000)
            {
                error = $"'{text}' is missing a unit. Use {text}s, {text}m or {text}h.";
                return null;
            }

            milliseconds += count * factor;
        }

        return milliseconds <= LongestMs ? TimeSpan.FromMilliseconds((double)milliseconds) : null;
    }

    private static long? MillisecondsOf(string unit) => unit switch
    {
        "" or "ms" => 1,
        "s" => TimeSpan.MillisecondsPerSecond,
        "m" => TimeSpan.MillisecondsPerMinute,
        "h" => TimeSpan.MillisecondsPerHour,
        "d" => TimeSpan.MillisecondsPerDay,
        _ => null,
    };

    [GeneratedRegex("(?<count>[0-9.]+)(?<unit>[a-z]*)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Part();
}
