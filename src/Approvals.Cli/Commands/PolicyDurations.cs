using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Commands;

/// <summary>Lets a policy file write a duration as the CLI prints it, such as <c>1h 30m</c>. The API takes only milliseconds.</summary>
internal static class PolicyDurations
{
    /// <exception cref="UsageException">A duration is invalid.</exception>
    public static JsonElement ToMilliseconds(string file, JsonElement document)
    {
        var policy = JsonObject.Create(document)!;
        if (policy["timeoutMs"]?.ToString() == Duration.Never)
            policy["timeoutMs"] = null;
        foreach (var value in StringsIn(policy, isDuration: false).ToList())
        {
            var milliseconds = Parse(value.ToString()) ?? throw new UsageException(
                $"{file}: {value.GetPath()["$.".Length..]}: '{value}' is not a valid duration. Use a value such as 30m, 1h30m or 7d.");
            if (value.Parent is JsonArray list)
                list[value.GetElementIndex()] = milliseconds;
            else
                value.Parent![value.GetPropertyName()] = milliseconds;
        }

        return JsonElement.Parse(policy.ToJsonString());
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
        return (long?)Duration.Parse(string.Concat(parts), out _)?.TotalMilliseconds;
    }
}
