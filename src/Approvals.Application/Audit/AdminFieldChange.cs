using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Approvals.Application.Audit;

/// <summary>
/// A value that an entry of the administration log changed. The export and the Audit page both describe entries with these, and different
/// changes never have the same description.
/// </summary>
/// <param name="Field">The path of the value, such as <c>agent.owner</c> or <c>stages[Legal].rules[#1].from</c>.</param>
public sealed partial record AdminFieldChange(string Field, string Before, string After)
{
    private const string NotSet = "(not set)";
    private const string Null = "(none)";
    private const string Empty = "(empty)";

    /// <param name="before">Null for a creation.</param>
    /// <param name="after">Null for a removal.</param>
    public static IReadOnlyList<AdminFieldChange> Between(JsonObject? before, JsonObject? after)
    {
        var old = ValuesOf(before, after);
        var current = ValuesOf(after, before);
        return
        [
            .. current.Keys.Union(old.Keys, StringComparer.Ordinal)
                .Where(path => old.GetValueOrDefault(path) != current.GetValueOrDefault(path))
                .Select(path => Of(path, old.GetValueOrDefault(path), current.GetValueOrDefault(path))),
        ];
    }

    /// <summary>False if an absent field became null, or the reverse.</summary>
    public bool HasValue() => Before is not (NotSet or Null) || After is not (NotSet or Null);

    public override string ToString() => $"{Field}: {Before} → {After}";

    private static AdminFieldChange Of(string path, Value? before, Value? after)
    {
        if (before is null || after is null || before.IsList == after.IsList)
            return new(path, before?.Text ?? NotSet, after?.Text ?? NotSet);
        return new(path, WithKind(before), WithKind(after));

        // A list with one item reads like that item.
        static string WithKind(Value value) => value.IsList && value.Text != Empty ? $"(list) {value.Text}" : value.Text;
    }

    /// <summary>Omits a field that has a value in neither state. A nested null stays, because a condition can compare with it.</summary>
    private static OrderedDictionary<string, Value> ValuesOf(JsonObject? state, JsonObject? other) =>
        new(MembersOf("", (state ?? []).Where(field => (field.Value ?? other?[field.Key]) is not null)), StringComparer.Ordinal);

    private static IEnumerable<KeyValuePair<string, Value>> MembersOf(
        string prefix, IEnumerable<KeyValuePair<string, JsonNode?>> members) =>
        members.SelectMany(member => ValuesAt(prefix + QuoteIf(AmbiguousName(), member.Key), member.Value));

    private static IEnumerable<KeyValuePair<string, Value>> ValuesAt(string path, JsonNode? node) => node switch
    {
        JsonObject { Count: > 0 } members => MembersOf(path + ".", members),
        JsonObject or JsonArray { Count: 0 } => [new(path, new Value(Empty, IsList: node is JsonArray))],
        JsonArray items when items.Any(item => item is JsonObject or JsonArray) => ItemsOf(path, items),
        JsonArray items => [new(path, new Value(string.Join(", ", items.Select(TextOf)), IsList: true))],
        _ => [new(path, new Value(TextOf(node), IsList: false))],
    };

    /// <summary>
    /// Identifies items by name, so that a new item does not make the later ones look changed. The list's own value gives their order.
    /// </summary>
    private static IEnumerable<KeyValuePair<string, Value>> ItemsOf(string path, JsonArray items)
    {
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        var labels = items.Select(LabelOf).ToList();
        var values = items.Zip(labels).SelectMany(item => ValuesAt($"{path}[{item.Second}]", item.First));
        var hasNames = counts.Keys.Any(name => name.Length > 0);
        var order = new Value(string.Join(", ", labels.Select(label => $"[{label}]")), IsList: true);
        return hasNames ? values.Prepend(new(path, order)) : values;

        string LabelOf(JsonNode? item)
        {
            var name = AdminRows.TextOf((item as JsonObject)?["name"]) is { } text ? QuoteIf(AmbiguousText(), text) : "";
            counts[name] = counts.GetValueOrDefault(name) + 1;
            var isUnique = name.Length > 0 && counts[name] == 1;
            return isUnique ? name : string.Create(CultureInfo.InvariantCulture, $"{name} #{counts[name]}").TrimStart();
        }
    }

    private static string TextOf(JsonNode? value) =>
        AdminRows.TextOf(value) is { } text ? QuoteIf(AmbiguousText(), text) : value?.ToJsonString() ?? Null;

    private static string QuoteIf(Regex ambiguous, string text)
    {
        if (!ambiguous.IsMatch(text))
            return text;
        var escaped = text
            .Replace("\\", @"\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("\r", @"\r", StringComparison.Ordinal)
            .Replace("\n", @"\n", StringComparison.Ordinal);
        return $"\"{escaped}\"";
    }

    /// <summary>A string that could be read as another type, as a placeholder, or as several values.</summary>
    [GeneratedRegex(
        @"\A(true|false|-?[0-9][0-9.eE+-]*|)\z|\A[\s(]|\s\z|[,→""#\[\]\r\n]", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex AmbiguousText();

    /// <summary>A member's name that could be read as a path.</summary>
    [GeneratedRegex(@"\A\z|[^\w:-]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex AmbiguousName();

    private sealed record Value(string Text, bool IsList);
}
