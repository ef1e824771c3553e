using System.Text.Json.Nodes;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Slack;

/// <summary>Writes a private reply. It is rich text, because Slack shows no markup in it, and links only where we say so.</summary>
internal static class SlackReply
{
    /// <summary>In characters, of each part. Slack takes 4000 as the text of a notification.</summary>
    private const int MaxNotification = 1_900;

    /// <param name="text">The text. Where it contains the page, that is a link.</param>
    /// <param name="page">The page of the request; null when there is none.</param>
    /// <param name="written">What the person wrote in a dialog. It is repeated, because Slack has closed the dialog. Null for nothing.</param>
    public static JsonObject Of(string text, string? page, string? written)
    {
        var parts = page is null ? [text] : text.Split(page, 2);
        List<FormattedRun> runs = [.. parts.Select(part => new FormattedRun(part, FormattedStyle.None, null))];
        if (runs.Count > 1)
            runs.Insert(1, new FormattedRun(page!, FormattedStyle.None, page));
        var notification = string.Concat(runs.Select(run => run.Url is null ? SlackText.Of(run.Text, MaxNotification) : $"<{run.Url}>"));
        if (!string.IsNullOrEmpty(written))
        {
            runs.AddRange([new("\nYou wrote: ", FormattedStyle.None, null), new(SafeText.Lines(written), FormattedStyle.None, null)]);
            notification += "\nYou wrote: " + SlackText.Of(written, MaxNotification);
        }

        return new JsonObject
        {
            ["text"] = notification,
            ["blocks"] = new JsonArray(JsonNode.Parse(SlackRichText.Of([new FormattedBlock(FormattedKind.Paragraph, 0, 0, [.. runs.Where(run => run.Text.Length > 0)])]))),
        };
    }
}
