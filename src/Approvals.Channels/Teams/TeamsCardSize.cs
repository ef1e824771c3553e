using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;

namespace Approvals.Channels.Teams;

/// <summary>
/// Keeps a card within 28 KB. Teams refuses a larger one, and nobody would notice, because the workflow has accepted it by then.
/// </summary>
internal static class TeamsCardSize
{
    private const int MaxBytes = 28_000;

    /// <summary>A text run of more characters is shortened; of shorter ones the last are removed.</summary>
    private const int LongText = 200;

    /// <summary>The headline and the title, which stay.</summary>
    private const int Heading = 2;

    private static readonly JsonSerializerOptions Unescaped = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// The bytes of the JSON, with the backslashes that it gets as a text within other JSON, because the workflow passes it on like that.
    /// </summary>
    public static int Of(string json) => Encoding.UTF8.GetByteCount(JsonSyntax.Escape(json));

    public static bool Fits(string card) => Of(card) <= MaxBytes;

    /// <summary>
    /// Shortens the longest texts until the card fits, so that the short facts stay, and says that there is more.
    /// </summary>
    /// <param name="link">The page with the whole text; null when there is none.</param>
    public static string Shorten(string card, string? link)
    {
        var message = JsonNode.Parse(card)!;
        if (message["attachments"]?[0]?["content"]?["body"] is not JsonArray body)
            return card;
        var more = new JsonObject { ["type"] = "TextRun", ["text"] = "This message has been truncated.", ["isSubtle"] = true };
        if (link is not null)
            more["selectAction"] = new JsonObject { ["type"] = "Action.OpenUrl", ["url"] = link };
        body.Add(new JsonObject { ["type"] = "RichTextBlock", ["inlines"] = new JsonArray(more) });
        while (body.Count > Heading + 1 && !Fits(message.ToJsonString(Unescaped)))
        {
            var longest = body.Skip(Heading).SkipLast(1).MaxBy(element => element!.ToJsonString(Unescaped).Length)!;
            var runs = longest["inlines"] as JsonArray ?? [];
            if (runs.MaxBy(run => TextOf(run).Length) is JsonObject run && TextOf(run) is { Length: > LongText } text)
                run["text"] = TextLimit.Cut(text, text.Length / 2);
            else if (runs.Count > 2)
                runs.RemoveRange(runs.Count / 2, runs.Count - runs.Count / 2);
            else
                body.Remove(longest);
        }

        return message.ToJsonString(Unescaped);
    }

    private static string TextOf(JsonNode? run) => run?["text"]?.ToString() ?? "";
}
