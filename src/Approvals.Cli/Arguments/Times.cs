using System.CommandLine;
using System.Globalization;

namespace Approvals.Cli.Arguments;

/// <summary>Reads points in time: a date or a time, in UTC where it names no offset, or a duration before or after now.</summary>
internal static class Times
{
    private const string ExactForms = "Use a duration from now, such as 2h, or a time with an offset, such as 2026-01-31T22:00+01:00.";

    private static readonly string[] WithOffset = ["yyyy-MM-dd'T'HH:mmzzz", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFzzz"];

    /// <param name="isPast">Whether a duration leads back from now, as for filters, or ahead, as for an expiry.</param>
    public static Option<DateTimeOffset?> Option(string name, string description, bool isPast = true) => new(name)
    {
        Description = description,
        HelpName = "TIME",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            if (DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal, out var time))
                return time;
            if (Duration.Parse(text, out _) is { } duration)
                return TimeProvider.System.GetUtcNow() + (isPast ? -duration : duration);
            result.AddError($"'{text}' is not a valid time. Use a value such as 2026-01-31, 2026-01-31T09:30:00Z or {(isPast ? "7d (ago)" : "90d (from now)")}.");
            return null;
        },
    };

    /// <summary>For a time at which actions start or stop. A guessed zone would be hours off, so a timestamp needs an offset.</summary>
    /// <param name="weekdayAdvice">Added to the error for a value that starts with a day of the week.</param>
    public static Option<DateTimeOffset?> ExactOption(string name, string description, string? weekdayAdvice = null) => new(name)
    {
        Description = $"{description} {ExactForms}",
        HelpName = "TIME",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            var time = ParseExact(text);
            if (time is not null)
                return time;
            var advice = StartsWithWeekday(text) ? weekdayAdvice : null;
            result.AddError($"'{text}' is not a valid time for {name}. {ExactForms} {advice}".TrimEnd());
            return null;
        },
    };

    private static bool StartsWithWeekday(string text) =>
        Enum.GetNames<DayOfWeek>().Any(day => text.StartsWith(day[..3], StringComparison.OrdinalIgnoreCase));

    private static DateTimeOffset? ParseExact(string text)
    {
        var timestamp = text.Replace(' ', 'T').Replace("Z", "+00:00", StringComparison.Ordinal);
        if (DateTimeOffset.TryParseExact(timestamp, WithOffset, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time))
            return time.ToUniversalTime();
        // Values such as 22:00 and 2200 are times of day, and must not be read as durations.
        if (!text.Any(char.IsAsciiLetter) || Duration.Parse(text, out _) is not { } duration)
            return null;
        var now = TimeProvider.System.GetUtcNow();
        if (duration > DateTimeOffset.MaxValue - now)
            return null;
        // The server stores milliseconds, and a resumed request must repeat the stored value.
        return DateTimeOffset.FromUnixTimeMilliseconds((now + duration).ToUnixTimeMilliseconds());
    }
}
