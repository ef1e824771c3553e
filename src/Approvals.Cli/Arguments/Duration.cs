using System.CommandLine;

namespace Approvals.Cli.Arguments;

/// <summary>Reads duration arguments with the parser of the server's settings.</summary>
internal static class Duration
{
    public const string Never = Common.Text.Duration.Never;

    private const string Examples = "such as 30s, 5m, 1h30m or 7d";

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
        if (!Common.Text.Duration.TryParse(text, out var duration))
            return null;
        if (Common.Text.Duration.NeedsUnit(text))
        {
            error = $"'{text}' is missing a unit. Use {text}s, {text}m or {text}h.";
            return null;
        }

        return duration;
    }
}
