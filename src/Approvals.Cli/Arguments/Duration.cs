using System.CommandLine;
using System.Globalization;

namespace Approvals.Cli.Arguments;

/// <summary>Reads durations as the configuration of the service does: <c>250ms</c>, <c>30s</c>, <c>5m</c>, <c>1h</c>, <c>7d</c>, <c>00:30:00</c>.</summary>
internal static class Duration
{
    public const string Never = "never";

    private const string Examples = "such as 30s, 5m, 1h or 7d";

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
        var digits = text.AsSpan().TrimEnd("abcdefghijklmnopqrstuvwxyz");
        if (!decimal.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count))
            return null;
        var unit = text[digits.Length..] switch
        {
            "" or "ms" => TimeSpan.FromMilliseconds(1),
            "s" => TimeSpan.FromSeconds(1),
            "m" => TimeSpan.FromMinutes(1),
            "h" => TimeSpan.FromHours(1),
            "d" => TimeSpan.FromDays(1),
            _ => TimeSpan.Zero,
        };
        // A bare number is in milliseconds everywhere else, which nobody means who writes --timeout 30.
        if (digits.Length == text.Length && count is > 0 and < 1000)
        {
            error = $"'{text}' is missing a unit. Use {text}s, {text}m or {text}h.";
            return null;
        }

        var milliseconds = count * (decimal)unit.TotalMilliseconds;
        return unit > TimeSpan.Zero && milliseconds <= (decimal)TimeSpan.FromDays(3650).TotalMilliseconds ? TimeSpan.FromMilliseconds((double)milliseconds) : null;
    }
}
