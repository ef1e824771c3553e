using System.Text.Json.Nodes;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;

namespace Approvals.Channels.Slack;

/// <summary>Reads and corrects the Slack message that a template has produced.</summary>
public static class SlackContent
{
    /// <summary>The text of the blocks. Slack displays neither the top-level text next to blocks, nor a dialog before a click.</summary>
    public static string TextOf(string json) => string.Join('\n', TextsIn((JsonNode.Parse(json) as JsonObject)?["blocks"]));

    /// <summary>If the request needs a review, replaces the Approve buttons of a custom template and adds the reason.</summary>
    /// <param name="json">The rendered message.</param>
    /// <param name="model">The variables with which the message was rendered.</param>
    internal static string WithReview(string json, MessageModel model)
    {
        if (model.ReviewReason() is not { } omission)
            return json;
        var message = JsonNode.Parse(json)!;
        if (!ReplaceApprove(message, model.Link))
            return json;
        if (message["blocks"] is JsonArray blocks && !TextOf(json).Contains(omission, StringComparison.Ordinal))
            blocks.Add(new JsonObject { ["type"] = "section", ["text"] = SlackDialog.Plain(omission) });
        return Syntax.Json.Finish(message.ToJsonString());
    }

    /// <param name="message">A message or one of its attachments.</param>
    /// <param name="page">Null if the service has no public URL. The buttons are then removed.</param>
    /// <returns>True if there was an Approve button.</returns>
    private static bool ReplaceApprove(JsonNode message, string? page)
    {
        var isReplaced = false;
        foreach (var attachment in (message["attachments"] as JsonArray ?? []).OfType<JsonObject>())
            isReplaced |= ReplaceApprove(attachment, page);
        foreach (var block in (message["blocks"] as JsonArray ?? []).OfType<JsonObject>().ToList())
        {
            if (IsApprove(block["accessory"]))
            {
                isReplaced = block.Remove("accessory");
                if (page is not null)
                    block["accessory"] = ReviewButton(page);
            }

            if (block["elements"] is not JsonArray elements || elements.RemoveAll(IsApprove) == 0)
                continue;
            isReplaced = true;
            if (page is not null)
                elements.Insert(0, ReviewButton(page));
            else if (elements.Count == 0)
                block.Parent!.AsArray().Remove(block);
        }

        return isReplaced;
    }

    private static JsonObject ReviewButton(string page) => new()
    {
        ["type"] = "button",
        ["action_id"] = "review",
        ["style"] = "primary",
        ["url"] = page,
        ["text"] = SlackDialog.Plain("Review"),
    };

    private static bool IsApprove(JsonNode? element) => (element as JsonObject)?["action_id"]?.ToString() == SlackDialog.Approve;

    private static IEnumerable<string> TextsIn(JsonNode? node) => node switch
    {
        JsonArray items => items.SelectMany(TextsIn),
        JsonObject element when element["text"] is JsonValue text =>
            [element["type"]?.ToString() is "plain_text" or "mrkdwn" ? Unescape(text.ToString()) : text.ToString()],
        JsonObject element => element.Where(member => member.Key is "text" or "fields" or "elements")
            .SelectMany(member => TextsIn(member.Value)),
        _ => [],
    };

    private static string Unescape(string text) => text
        .Replace("&lt;", "<", StringComparison.Ordinal)
        .Replace("&gt;", ">", StringComparison.Ordinal)
        .Replace("&amp;", "&", StringComparison.Ordinal);
}
