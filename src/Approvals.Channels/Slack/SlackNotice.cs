using System.Text.Json.Nodes;

namespace Approvals.Channels.Slack;

/// <summary>Writes an <see cref="OutgoingNotice"/> for Slack. It uses rich text, in which Slack reads no markup.</summary>
internal static class SlackNotice
{
    public static string Write(OutgoingNotice notice)
    {
        var elements = new JsonArray(
            new JsonObject { ["type"] = "text", ["text"] = notice.Headline, ["style"] = new JsonObject { ["bold"] = true } },
            new JsonObject { ["type"] = "text", ["text"] = $"\n{string.Join('\n', notice.Lines)}\n" });
        if (notice.Link is { } link)
            elements.Add(new JsonObject { ["type"] = "link", ["url"] = link, ["text"] = OutgoingNotice.LinkText });
        var section = new JsonObject { ["type"] = "rich_text_section", ["elements"] = elements };
        return new JsonObject
        {
            ["text"] = SlackText.Of(notice.Headline, 300),
            ["blocks"] = new JsonArray(new JsonObject { ["type"] = "rich_text", ["elements"] = new JsonArray(section) }),
        }.ToJsonString();
    }
}
