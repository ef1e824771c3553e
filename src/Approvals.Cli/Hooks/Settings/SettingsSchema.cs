using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Cli.Hooks.Settings;

/// <summary>The mistakes for which an agent ignores a hook, or the whole file that contains the hook.</summary>
internal sealed record SettingsSchema
{
    public const string Text = "a string";
    public const string Number = "a positive number";
    public const string WholeNumber = "a whole number";
    public const string Flag = "true or false";
    public const string Map = "an object";
    public const string One = "1";
    private const string List = "a list";

    /// <summary>Whether the general settings file can have comments. A file named <c>hooks.json</c> never can.</summary>
    public bool AllowsComments { get; init; }

    /// <summary>Whether the general settings file can start with a byte order mark. A file named <c>hooks.json</c> never can.</summary>
    public bool AllowsByteOrderMark { get; init; }

    /// <summary>The types of top-level members.</summary>
    public (string Name, string Type)[] Members { get; init; } = [];

    /// <summary>Whether the agent rejects top-level members other than <c>hooks</c> and <see cref="Members"/>.</summary>
    public bool IsClosed { get; init; }

    /// <summary>Whether a mistake under an event that does not need the hook also invalidates the file.</summary>
    public bool ValidatesAllEvents { get; init; }

    /// <summary>The types of a handler's members.</summary>
    public (string Name, string Type)[] HandlerMembers { get; init; } = [];

    /// <exception cref="FormatException">The content is not JSON that the agent can parse.</exception>
    public IEnumerable<string> Mistakes(string content, string file, IEnumerable<string> events, bool hasGroups)
    {
        var isGeneral = Path.GetFileName(file) != "hooks.json";
        if (content.StartsWith(SettingsJson.ByteOrderMark) && !(isGeneral && AllowsByteOrderMark))
            return ["The agent ignores the file, because line 1 starts with a byte order mark."];
        var root = SettingsJson.Parse(content, isGeneral && AllowsComments ? JsonCommentHandling.Skip : JsonCommentHandling.Disallow);
        var unknown = root.Where(member => IsClosed && member.Key != "hooks" && !Members.Any(known => known.Name == member.Key))
            .Select(member => (Path: member.Key, Rule: "is not a known setting"));
        var lists = (root["hooks"] as JsonObject ?? [])
            .Where(list => ValidatesAllEvents || events.Contains(list.Key, StringComparer.Ordinal));
        return WrongTypes(root, [.. Members, ("hooks", Map)])
            .Concat(unknown)
            .Concat(lists.SelectMany(list => WrongTypes(root["hooks"]!.AsObject(), [(list.Key, List)])))
            .Concat(lists.Select(list => list.Value).OfType<JsonArray>().SelectMany(list => InList(list, hasGroups)))
            .Select(mistake => $"The agent can ignore the hook, because {mistake.Path} at line "
                + $"{SettingsJson.LineOf(content, mistake.Path)} {mistake.Rule}.");
    }

    private static IEnumerable<(string Path, string Rule)> WrongTypes(JsonObject parent, (string Name, string Type)[] members) => members
        .Where(member => parent.TryGetPropertyValue(member.Name, out var value) && !HasType(value, member.Type))
        .Select(member => (SettingsJson.Join(SettingsJson.PathOf(parent), member.Name), $"is not {member.Type}"));

    private static bool HasType(JsonNode? value, string type) => value?.GetValueKind() switch
    {
        JsonValueKind.String => type == Text,
        JsonValueKind.Object => type == Map,
        JsonValueKind.Array => type == List,
        JsonValueKind.True or JsonValueKind.False => type == Flag,
        JsonValueKind.Number when type == Number => value.GetValue<double>() > 0,
        JsonValueKind.Number when type == WholeNumber => value.ToJsonString().All(char.IsAsciiDigit),
        JsonValueKind.Number => type == value.ToJsonString(),
        _ => false,
    };

    private IEnumerable<(string Path, string Rule)> InList(JsonArray list, bool hasGroups, bool isInGroup = false)
    {
        if (list.Any(item => item is not JsonObject))
            return [(SettingsJson.PathOf(list), "contains a value that is not an object")];
        return list.OfType<JsonObject>().SelectMany(item => hasGroups
            ? WrongTypes(item, [("matcher", Text), ("hooks", List)])
                .Concat(InList(item["hooks"] as JsonArray ?? [], hasGroups: false, isInGroup: true))
            : InHandler(item, needsType: isInGroup));
    }

    private IEnumerable<(string Path, string Rule)> InHandler(JsonObject handler, bool needsType)
    {
        var mistakes = WrongTypes(handler, HandlerMembers);
        if (!needsType)
            return mistakes;
        var required = handler["type"]?.ToString() switch
        {
            "command" => "command",
            "http" => "url",
            "prompt" or "agent" => "prompt",
            "mcp_tool" => "tool",
            _ => null,
        };
        if (required is null)
            return mistakes.Append((SettingsJson.PathOf(handler), "has no valid type"));
        return HasType(handler[required], Text) ? mistakes : mistakes.Append((SettingsJson.PathOf(handler), $"has no {required}"));
    }
}
