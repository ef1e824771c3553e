using System.Text.Json.Nodes;

namespace Approvals.Application.Tests.Routing;

/// <summary>Generates policies and contexts as JSON. The vocabulary is small, so that conditions are often true, often false, and often unknown.</summary>
internal sealed class RandomPolicies(Random random)
{
    private static readonly string[] Scalars = ["0", "5", "5000", "-1.5", "\"dev\"", "\"prod\"", "\"5000\"", "true", "null"];
    private static readonly string[] Numbers = ["0", "5", "5000"];
    private static readonly string[] Paths = ["/a", "/a", "/b", "/inner/a", "/items", ""];

    /// <summary>Stage number N is named sN, and user uN approves it.</summary>
    /// <param name="usesExists">False if no condition may use <c>exists</c>.</param>
    public JsonObject Policy(bool usesExists)
    {
        var policy = new JsonObject { ["allowance"] = JsonNode.Parse("""{"sameAs":["/tool"],"uses":100,"forMs":3600000}""") };
        policy["stages"] = Many(1, 4, number =>
        {
            var stage = JsonNode.Parse($$"""{"name":"s{{number}}","rules":[{"from":["user:u{{number}}"],"min":1}]}""")!;
            if (random.Next(4) > 0)
                stage["when"] = Condition(2, 0, usesExists);
            return stage;
        });
        if (random.Next(2) == 0)
            policy["autoReject"] = Many(1, 2, number => new JsonObject { ["when"] = Condition(2, 0, usesExists), ["reason"] = $"Rule {number}" });
        if (random.Next(2) == 0)
            policy["autoApprove"] = Condition(2, 0, usesExists);
        return policy;
    }

    public JsonObject Context()
    {
        var context = Entry(2);
        context["tool"] = "write";
        return context;
    }

    /// <summary>A copy of the context without one object member, at any depth.</summary>
    public JsonObject WithoutOneMember(JsonObject context)
    {
        var copy = context.DeepClone().AsObject();
        var (parent, name) = Pick(MembersOf(copy).ToArray());
        parent.Remove(name);
        return copy;
    }

    private static IEnumerable<(JsonObject Parent, string Name)> MembersOf(JsonNode? node) => node switch
    {
        JsonObject parent => parent.SelectMany(member => MembersOf(member.Value).Append((parent, member.Key))),
        JsonArray list => list.SelectMany(MembersOf),
        _ => [],
    };

    private JsonObject Entry(int depth)
    {
        var entry = new JsonObject { ["a"] = Value(), ["b"] = Value(), ["inner"] = new JsonObject { ["a"] = Value() } };
        entry["items"] = depth == 0 || random.Next(10) == 0 ? Value() : Many(0, 3, _ => random.Next(6) == 0 ? Value() : Entry(depth - 1));
        if (random.Next(8) == 0)
            entry.RemoveAt(random.Next(entry.Count));
        return entry;
    }

    private JsonObject Condition(int depth, int listDepth, bool usesExists) => (depth == 0 ? 0 : random.Next(8)) switch
    {
        3 => new() { ["not"] = Condition(depth - 1, listDepth, usesExists) },
        4 or 5 => new() { [Pick(["all", "any"])] = Many(1, 3, _ => Condition(depth - 1, listDepth, usesExists)) },
        6 or 7 when listDepth < 2 => new() { [Pick(["some", "every"])] = "/items", ["where"] = Condition(depth - 1, listDepth + 1, usesExists) },
        _ => Comparison(usesExists),
    };

    private JsonObject Comparison(bool usesExists)
    {
        var op = usesExists && random.Next(4) == 0 ? "exists" : Pick(["eq", "ne", "lt", "le", "gt", "ge", "in", "contains", "startsWith", "matches"]);
        var comparison = new JsonObject { ["path"] = Pick(Paths[..(random.Next(5) == 0 ? 6 : 4)]), ["op"] = op };
        if (op != "exists")
        {
            comparison["value"] = op switch
            {
                "eq" or "ne" or "contains" => Value(),
                "in" => Many(1, 3, _ => Value()),
                "startsWith" or "matches" => Pick(["d", "od"]),
                _ => JsonNode.Parse(Pick(Numbers)),
            };
        }

        return comparison;
    }

    private JsonNode? Value() => JsonNode.Parse(Pick(random.Next(4) == 0 ? Scalars : Numbers));

    private JsonArray Many(int least, int most, Func<int, JsonNode?> create) => [.. Enumerable.Range(0, random.Next(least, most + 1)).Select(create)];

    private T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];
}
