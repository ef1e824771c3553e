using System.Globalization;
using System.Text.Json.Nodes;

namespace Approvals.Application.Tests.Facts;

/// <summary>Creates random JSON in which every value contains unique numbers, so that a test can tell which values are displayed.</summary>
internal sealed class RandomValues(int seed)
{
    private static readonly string[] Names =
        ["a", "b", "name", "arguments", "toolCall", "command", "sql", "description", "old_string", "new_string", "content", "to", "body", "server", "a/b", "", "x y"];

    private int lastNumber = 7_000_000;

    public Random Random { get; } = new(seed);

    public static IEnumerable<JsonNode> Leaves(JsonNode? node) => node switch
    {
        JsonObject members => members.SelectMany(member => Leaves(member.Value)),
        JsonArray items => items.SelectMany(Leaves),
        null => [],
        _ => [node],
    };

    public string Word() => "v" + (++lastNumber).ToString(CultureInfo.InvariantCulture);

    public JsonObject Members(int depth) =>
        new(Random.GetItems(Names, Random.Next(1, 6)).Distinct().Select(name => KeyValuePair.Create<string, JsonNode?>(name, Value(depth - 1))));

    public JsonNode Value(int depth) => Random.Next(depth > 0 ? 10 : 6) switch
    {
        0 => ++lastNumber,
        1 => string.Join('\n', Enumerable.Range(0, Random.Next(2, 14)).Select(_ => Word())),
        2 => $"{new string('x', Random.Next(200))} {Word()}",
        < 6 => Word(),
        < 8 => Members(depth),
        _ => new JsonArray([.. Enumerable.Range(0, Random.Next(1, 5)).Select(_ => Value(depth - 1))]),
    };

    /// <summary>Returns a copy in which some values are replaced, added or removed. No object or list becomes empty.</summary>
    public JsonNode Changed(JsonNode node) => node switch
    {
        _ when Random.Next(10) == 0 => Value(2),
        JsonObject members => new JsonObject(members.Where((_, index) => index == 0 || Random.Next(6) > 0)
            .Select(member => KeyValuePair.Create<string, JsonNode?>(member.Key, Changed(member.Value!)))),
        JsonArray items => new JsonArray([.. items.Where((_, index) => index == 0 || Random.Next(6) > 0)
            .SelectMany(item => Random.Next(6) == 0 ? [Value(1), Changed(item!)] : new[] { Changed(item!) })]),
        _ when node.ToString().Contains('\n', StringComparison.Ordinal) && Random.Next(3) == 0 => $"{node}\n{Word()}",
        _ => node.DeepClone(),
    };

    /// <summary>Repeats, removes or damages a few lines.</summary>
    public string Mutated(string text)
    {
        var lines = text.Split('\n').ToList();
        for (var edits = Random.Next(4); edits > 0; edits--)
        {
            var (at, other) = (Random.Next(lines.Count), lines[Random.Next(lines.Count)]);
            if (Random.Next(3) == 0)
                lines.Insert(at, other);
            else if (Random.Next(2) == 0)
                lines.RemoveAt(at);
            else
                lines[at] = lines[at].Insert(Random.Next(lines[at].Length + 1), Random.GetItems([" ", "\t", "'", "\"", "-", "+", "/*", "{", "[", "&a ", "*a", ": ", "#", "\n"], 1)[0]);
        }

        return string.Join(Random.Next(4) == 0 ? "\r\n" : "\n", lines);
    }
}
