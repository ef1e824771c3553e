using System.Globalization;

namespace Approvals.Channels.Slack;

/// <summary>The question that a Slack message asks.</summary>
/// <param name="Approval">The id of the approval.</param>
/// <param name="Revision">The revision of the approval that the message showed.</param>
/// <param name="Message">The message that asked.</param>
public sealed record SlackQuestion(Guid Approval, int Revision, SlackReference Message)
{
    private const int MaxMetadata = 3000;

    /// <summary>
    /// The URL of the click, which accepts replies and updates even while the API is rate-limited. Slack sends none with a dialog.
    /// </summary>
    public Uri? ResponseUrl { get; init; }

    /// <summary>The fixed input values that a dialog showed, as JSON; null if it showed none.</summary>
    public string? FixedInputs { get; init; }

    /// <summary>The keys of the notices and earlier answers that a dialog showed.</summary>
    public string SeenNotices { get; init; } = "";

    /// <summary>
    /// Writes the question as a text for the private metadata of a dialog. We can trust this text when it comes back, because Slack signs its calls.
    /// </summary>
    public string ToMetadata()
    {
        var text = string.Create(CultureInfo.InvariantCulture, $"{Approval}.{Revision}/{Message}\n{FixedInputs}\n{SeenNotices}");
        var withUrl = $"{text}\n{ResponseUrl?.AbsoluteUri}";
        return ResponseUrl is null || withUrl.Length > MaxMetadata ? text.TrimEnd('\n') : withUrl;
    }

    /// <summary>Reads a text that <see cref="ToMetadata"/> wrote; null when the text is something else.</summary>
    public static SlackQuestion? Parse(string? kept)
    {
        var lines = kept?.Split('\n', 4);
        if (lines?[0].Split('/', 2) is not [var question, var message] || question.Split('.') is not [var id, var revision] || SlackReference.Parse(message) is not { } at)
            return null;
        return Guid.TryParseExact(id, "D", out var approval) && int.TryParse(revision, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? new(approval, number, at)
            {
                FixedInputs = lines is [_, { Length: > 0 } inputs, ..] ? inputs : null,
                SeenNotices = lines.ElementAtOrDefault(2) ?? "",
                ResponseUrl = ParseUrl(lines.ElementAtOrDefault(3)),
            }
            : null;
    }

    internal static Uri? ParseUrl(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "https" or "http" ? url : null;
}
