using System.Text.Json.Nodes;

namespace Approvals.Channels.Discord;

/// <summary>Checks a message against Discord's limits for embeds.</summary>
internal static class DiscordMessageSize
{
    private const int MaxEmbeds = 10;
    private const int MaxDescription = 4_096;
    private const int MaxTotal = 6_000;

    public static bool Fits(JsonObject message)
    {
        var embeds = (message["embeds"] as JsonArray ?? []).OfType<JsonObject>().ToList();
        var fields = embeds.SelectMany(embed => embed["fields"] as JsonArray ?? []).OfType<JsonObject>();
        return embeds.Count <= MaxEmbeds
            && embeds.TrueForAll(embed => LengthOf(embed["description"]) <= MaxDescription)
            && embeds.Sum(embed => LengthOf(embed["title"]) + LengthOf(embed["description"])) + fields.Sum(field => LengthOf(field["name"]) + LengthOf(field["value"])) <= MaxTotal;
    }

    private static int LengthOf(JsonNode? text) => text?.ToString().Length ?? 0;
}
