using System.Text.Json.Nodes;
using Approvals.Channels.Templates;

namespace Approvals.Channels.Slack;

/// <summary>Checks that a Slack message offers Approve only if it shows every artifact.</summary>
internal static class SlackArtifacts
{
    /// <summary>Returns the message without its Approve button unless it shows every artifact in full. A custom template can leave artifacts out.</summary>
    /// <param name="model">The variables with which the message was rendered.</param>
    public static string RequireForApprove(string json, IReadOnlyDictionary<string, object?> model)
    {
        var artifacts = ArtifactVariables.ListOf(((IReadOnlyDictionary<string, object?>)model["approval"]!)["artifacts"]);
        var message = JsonNode.Parse(json)!;
        if (model["needsReview"] is false && AreIn(message, artifacts))
            return json;
        ReplaceApprove(message, (string?)model["link"]);
        return Rendering.Finish(Syntax.SlackJson, message.ToJsonString());
    }

    private static bool AreIn(JsonNode message, IEnumerable<ArtifactVariables> artifacts)
    {
        var shown = string.Concat(TextsIn(message["blocks"]));
        return artifacts.Select(artifact => artifact.Text ?? "")
            .All(text => shown.Contains(text, StringComparison.Ordinal) || shown.Contains(ValueEncoder.Slack(text), StringComparison.Ordinal));
    }

    /// <summary>Replaces the Approve buttons that a custom template has written with a link to the request's page.</summary>
    /// <param name="page">Null if the service has no public URL. The buttons are then removed.</param>
    private static void ReplaceApprove(JsonNode message, string? page)
    {
        foreach (var block in (message["blocks"] as JsonArray ?? []).OfType<JsonObject>().ToList())
        {
            if (IsApprove(block["accessory"]))
                block.Remove("accessory");
            if (block["elements"] is not JsonArray elements || elements.RemoveAll(IsApprove) == 0)
                continue;
            if (page is not null)
                elements.Insert(0, new JsonObject { ["type"] = "button", ["action_id"] = "review", ["style"] = "primary", ["url"] = page, ["text"] = SlackDialog.Plain("Review") });
            else if (elements.Count == 0)
                block.Parent!.AsArray().Remove(block);
        }
    }

    private static bool IsApprove(JsonNode? element) => (element as JsonObject)?["action_id"]?.ToString() == SlackDialog.Approve;

    private static IEnumerable<string> TextsIn(JsonNode? node) => node switch
    {
        JsonArray items => items.SelectMany(TextsIn),
        JsonObject members => members.SelectMany(member => member is { Key: "text", Value: JsonValue text } ? [text.ToString()] : TextsIn(member.Value)),
        _ => [],
    };
}
