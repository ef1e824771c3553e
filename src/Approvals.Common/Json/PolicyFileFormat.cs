using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Common.Text;

namespace Approvals.Common.Json;

/// <summary>The JSON that people write in policy files and in the editor. The API takes only strict JSON and milliseconds.</summary>
public static class PolicyFileFormat
{
    public static JsonDocumentOptions Options { get; } = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
        AllowDuplicateProperties = false,
    };

    /// <summary>Converts each duration that is written as the CLI prints it, such as <c>1h 30m</c>.</summary>
    /// <param name="document">A JSON object.</param>
    /// <exception cref="FormatException">A duration is invalid. The message starts with its field.</exception>
    public static JsonObject WithMilliseconds(JsonElement document)
    {
        var policy = JsonObject.Create(document)!;
        if (policy["timeoutMs"]?.ToString() == Duration.Never)
            policy["timeoutMs"] = null;
        foreach (var value in StringsIn(policy, isDuration: false).ToList())
        {
            var milliseconds = Parse(value.ToString()) ?? throw new FormatException(
                $"{value.GetPath()["$.".Length..]}: '{value}' is not a valid duration. Use a value such as 30m, 1h30m or 7d.");
            if (value.Parent is JsonArray list)
                list[value.GetElementIndex()] = milliseconds;
            else
                value.Parent![value.GetPropertyName()] = milliseconds;
        }

        return policy;
    }

    /// <summary>Skips conditions and examples, because their data can have members with the same names.</summary>
    private static IEnumerable<JsonNode> StringsIn(JsonNode? node, bool isDuration) => node switch
    {
        JsonObject members => members.Where(member => IsDuration(member.Key) || member.Key is "stages" or "escalation" or "allowance")
            .SelectMany(member => StringsIn(member.Value, IsDuration(member.Key))),
        JsonArray items => items.SelectMany(item => StringsIn(item, isDuration)),
        JsonValue value when isDuration && value.GetValueKind() == JsonValueKind.String => [value],
        _ => [],
    };

    private static bool IsDuration(string field) => field.EndsWith("Ms", StringComparison.Ordinal);

    private static long? Parse(string text)
    {
        var parts = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (!parts.SkipLast(1).All(part => char.IsAsciiLetter(part[^1])))
            return null;
        var joined = string.Concat(parts);
        if (Duration.NeedsUnit(joined) || !Duration.TryParse(joined, out var duration))
            return null;
        return (long)duration.TotalMilliseconds;
    }
}
