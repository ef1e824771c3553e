using System.CommandLine;
using System.Globalization;

namespace Approvals.Cli.Arguments;

/// <summary>Reads points in time: a date or a time, in UTC where it names no offset, or a duration before or after now.</summary>
internal static class Times
{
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
}
