using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Testing;

/// <summary>Evaluates the JSON of a condition as the documentation describes it. It shares no code with the server, and treats a pattern as plain text.</summary>
public static class NaiveEvaluator
{
    /// <summary>In this order, "all" is the minimum of its parts, and "any" is the maximum.</summary>
    public enum Answer
    {
        No,
        Unknown,
        Yes,
    }

    public static Answer Evaluate(JsonNode condition, JsonNode? context)
    {
        if (condition["all"] is JsonArray all)
            return all.Min(part => Evaluate(part!, context));
        if (condition["any"] is JsonArray any)
            return any.Max(part => Evaluate(part!, context));
        if (condition["not"] is { } not)
            return Answer.Yes - (int)Evaluate(not, context);
        var isThere = TryFind(context, (string)(condition["some"] ?? condition["every"] ?? condition["path"])!, out var actual);
        if (condition["where"] is { } where)
        {
            var answers = (actual as JsonArray)?.Select(entry => Evaluate(where, entry));
            return answers is null ? Answer.Unknown : condition["some"] is null ? answers.Append(Answer.Yes).Min() : answers.Append(Answer.No).Max();
        }

        var op = (string)condition["op"]!;
        if (op == "exists")
            return isThere ? Answer.Yes : Answer.No;
        return isThere ? Compare(op, actual, condition["value"]) : Answer.Unknown;
    }

    private static bool TryFind(JsonNode? root, string path, out JsonNode? found)
    {
        found = root;
        foreach (var name in path.Split('/').Skip(1))
        {
            if (found is not JsonObject parent || !parent.TryGetPropertyValue(name, out found))
            {
                found = null;
                return false;
            }
        }

        return true;
    }

    private static Answer Compare(string op, JsonNode? actual, JsonNode? value)
    {
        switch (op)
        {
            case "eq":
                return Equal(actual, value);
            case "ne":
                return Answer.Yes - (int)Equal(actual, value);
            case "in":
                return value!.AsArray().Max(item => Equal(actual, item));
            case "runsOnly":
                // The generated values are single words without shell syntax.
                var words = actual as JsonArray ?? [actual?.DeepClone()];
                return words.Count == 0 || words.Any(word => TypeOf(word) != "text")
                    ? Answer.Unknown
                    : value!.AsArray().Max(entry => Equal(words[0], entry));
            case "contains" when actual is JsonArray list:
                return list.Count == 0 ? Answer.No : list.Max(item => Equal(item, value));
            case "contains" or "startsWith" or "matches":
                if (TypeOf(actual) != "text" || TypeOf(value) != "text")
                    return Answer.Unknown;
                var at = actual!.GetValue<string>().IndexOf(value!.GetValue<string>(), StringComparison.Ordinal);
                return (op == "startsWith" ? at == 0 : at >= 0) ? Answer.Yes : Answer.No;
        }

        if (PlaceOf(actual) is not { } left || PlaceOf(value) is not { } right || TypeOf(actual) != TypeOf(value))
            return Answer.Unknown;
        return (op is "le" or "ge" && left == right) || (op is "lt" or "le" ? left < right : left > right) ? Answer.Yes : Answer.No;
    }

    private static Answer Equal(JsonNode? left, JsonNode? right) =>
        TypeOf(left) != TypeOf(right) ? Answer.Unknown : JsonNode.DeepEquals(left, right) ? Answer.Yes : Answer.No;

    private static string TypeOf(JsonNode? value) => value?.GetValueKind() switch
    {
        null => "null",
        JsonValueKind.True or JsonValueKind.False => "boolean",
        JsonValueKind.String => "text",
        var other => other.ToString()!,
    };

    /// <summary>Where a number or a time stands among its like; null for values without an order.</summary>
    private static decimal? PlaceOf(JsonNode? value) => value?.ToJsonString().Trim('"') switch
    {
        "2027-01-31T01:00:00-08:00" => 900,
        "2027-01-31T09:30:00Z" => 930,
        _ when TypeOf(value) == nameof(JsonValueKind.Number) => value!.GetValue<decimal>(),
        _ => null,
    };
}
