using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Terraform;
using Approvals.Common.Json;
using Approvals.Common.Terraform;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cli.Tests.Terraform;

/// <summary>
/// A condition on a reduced plan has the raw plan's result, or is unknown. An unknown result keeps a stage and never approves, so no policy
/// needs fewer approvers. <c>APPROVALS_PLANS</c> names a folder with real plans to check too.
/// </summary>
public sealed class ReducedConditionTests(ITestOutputHelper output)
{
    private static readonly string[] Texts = ["prod-eu1", "dev-us2", "db://prod-eu1/a", "web", "Zk3vQ9xLm2Tb", "run Zk3vQ9xLm2Tb now"];
    private static readonly string[] Names = ["name", "input", "password", "tags", "tags_all", "prod-eu1"];
    private static readonly string[] Operators = ["eq", "ne", "in", "contains", "startsWith", "matches", "exists", "gt"];
    private static readonly string[][] Actions = [["create"], ["update"], ["delete"], ["delete", "create"]];

    [Fact]
    public void Reduction_never_changes_a_known_result()
    {
        var folder = Environment.GetEnvironmentVariable("APPROVALS_PLANS");
        var real = folder is null ? [] : Directory.GetFiles(folder, "*.json");
        var results = new List<bool?>();

        Rounds.Each(Rounds.Of(100), seed => results.AddRange(Compare(RandomPlan(new Random(seed)), new Random(seed), conditions: 100)));
        foreach (var file in real)
            results.AddRange(Compare(JsonNode.Parse(File.ReadAllText(file))!.AsObject(), new Random(Rounds.Seed()), conditions: 1_000));

        output.WriteLine($"{real.Length} real plans, {results.Count} conditions, {results.Count(result => result is null)} unknown");
        results.Count(result => result is not null).ShouldBeGreaterThan(results.Count / 10);
    }

    [Fact]
    public async Task Unmarked_copy_of_a_sensitive_value_cannot_skip_a_stage()
    {
        var plan = await Plans.ReduceAsync("""
            {'resource_changes':[{'change':{'actions':['create'],'after':{'input':'prod-eu1'},'after_sensitive':{'input':true}}},
              {'type':'db','change':{'actions':['create'],'after':{'input':'prod-eu1'}}}]}
            """);
        var when = new Condition { Path = "/resource_changes/1/change/after/input", Op = "startsWith", Value = new RawJson("\"prod\"") };

        ConditionEvaluator.Evaluate(when, new RawJson(plan.ToJsonString())).Unknown.ShouldBeTrue();
    }

    private static List<bool?> Compare(JsonObject plan, Random random, int conditions)
    {
        var changed = plan["resource_changes"].Items().OfType<JsonObject>().Where(IsChanged).ToList();
        if (changed.Count == 0)
            return [];
        var reduced = new ReducedPlan(plan.DeepClone().AsObject());
        foreach (var step in Enum.GetValues<Omission>().Take(random.Next(6)))
            reduced.Omit(step);
        var before = Evaluator(changed.Select(WithoutEmptyValues));
        var after = Evaluator(reduced.Json["resource_changes"].Items().OfType<JsonObject>().Where(IsChanged));
        var places = changed.Index().SelectMany(resource => PlacesIn(resource.Item, $"/{resource.Index}")).ToArray();
        return [.. Enumerable.Range(0, conditions).Select(_ => Check(RandomCondition(places, random, depth: 2)))];

        bool? Check(Condition condition)
        {
            var result = ResultOf(after.Evaluate(condition));
            if (result is not null && ResultOf(before.Evaluate(condition)) != result)
                Assert.Fail($"{JsonSerializer.Serialize(condition)} is {result} only for {reduced.Json.ToJsonString()}");
            return result;
        }
    }

    private static bool IsChanged(JsonObject resource) =>
        resource["change"].Member("actions") is JsonArray actions && actions.ToJsonString() != """["no-op"]""";

    private static bool? ResultOf(ConditionEvaluation evaluation) => evaluation.Unknown ? null : evaluation.Held;

    private static ConditionEvaluator Evaluator(IEnumerable<JsonObject> resources) =>
        new(new RawJson(new JsonArray([.. resources.Select(resource => resource.DeepClone())]).ToJsonString()));

    /// <summary>Attributes that are null on both sides and marks that mark nothing hold no data, and a reduced plan has none.</summary>
    private static JsonObject WithoutEmptyValues(JsonObject original)
    {
        var resource = original.DeepClone().AsObject();
        var change = resource["change"]!.AsObject();
        var names = change["before"].Members().Concat(change["after"].Members()).Select(member => member.Key).ToList();
        foreach (var name in names.Where(IsUnset))
        {
            foreach (var tree in change.Children().OfType<JsonObject>())
                tree.Remove(name);
        }

        foreach (var marks in new[] { "after_unknown", "before_sensitive", "after_sensitive" })
            change.SetOrRemove(marks, change[marks].PruneMarks());
        return resource;

        bool IsUnset(string name) => change["before"].Member(name) is null
            && change["after"].Member(name) is null
            && !change["after_unknown"].Member(name).HasMark();
    }

    private static IEnumerable<(string Path, JsonNode? Value)> PlacesIn(JsonNode? node, string path) => node.Members()
        .Select(member => (Name: Escape(member.Key), member.Value))
        .Concat(node.Items().Select((item, index) => (Name: $"{index}", Value: item)))
        .SelectMany(child => PlacesIn(child.Value, $"{path}/{child.Name}"))
        .Prepend((path, node));

    private static string Escape(string name) =>
        name.Replace("~", "~0", StringComparison.Ordinal).Replace("/", "~1", StringComparison.Ordinal);

    private static Condition RandomCondition((string Path, JsonNode? Value)[] places, Random random, int depth)
    {
        var (path, value) = places[random.Next(places.Length)];
        var steps = path.Split('/');
        return random.Next(depth == 0 ? 3 : 7) switch
        {
            0 or 1 => RandomLeaf(path, value, random),
            2 => new Condition { Some = "", Where = RandomLeaf(path[(steps[1].Length + 1)..], value, random) },
            3 => new Condition { Not = RandomCondition(places, random, depth - 1) },
            4 => new Condition { All = [RandomCondition(places, random, depth - 1), RandomCondition(places, random, depth - 1)] },
            5 => new Condition { Any = [RandomCondition(places, random, depth - 1), RandomCondition(places, random, depth - 1)] },
            _ => new Condition { Every = path[..path.LastIndexOf('/')], Where = RandomLeaf($"/{Pick(Names, random)}", value, random) },
        };
    }

    private static Condition RandomLeaf(string path, JsonNode? value, Random random)
    {
        var op = Pick(Operators, random);
        var text = value?.GetValueKind() == JsonValueKind.String && random.Next(3) > 0 ? value.ToString() : Pick(Texts, random);
        var operand = op switch
        {
            "startsWith" => JsonSerializer.Serialize(text[..Math.Min(text.Length, 4)]),
            "matches" => "\"[0-9]|prod\"",
            "in" => $"[{value?.ToJsonString() ?? "null"}]",
            "contains" => JsonSerializer.Serialize(text),
            _ => value?.ToJsonString() ?? "null",
        };
        return new Condition { Path = path, Op = op, Value = op == "exists" ? null : new RawJson(operand) };
    }

    private static JsonObject RandomPlan(Random random) =>
        new() { ["resource_changes"] = new JsonArray([.. Enumerable.Range(0, 3).Select(index => RandomResource(index, random))]) };

    private static JsonObject RandomResource(int index, Random random)
    {
        var before = RandomObject(2, random);
        var after = random.Next(2) == 0 ? before.DeepClone() : RandomObject(2, random);
        var change = new JsonObject
        {
            ["actions"] = JsonSerializer.SerializeToNode(Pick(Actions, random)),
            ["before"] = before,
            ["after"] = after,
            ["before_sensitive"] = RandomMarks(before, random),
            ["after_sensitive"] = RandomMarks(after, random),
            ["after_unknown"] = new JsonObject { ["id"] = random.Next(2) == 0, ["input"] = RandomMarks(after["input"], random) },
        };
        return new JsonObject
        {
            ["address"] = $"module.m.db.r[{index}]",
            ["module_address"] = "module.m",
            ["mode"] = "managed",
            ["type"] = "db",
            ["index"] = index,
            ["change"] = change,
        };
    }

    private static JsonObject RandomObject(int depth, Random random) =>
        new(Names.Where(_ => random.Next(2) == 0).Select(name => KeyValuePair.Create(name, RandomValue(depth - 1, random))));

    private static JsonNode? RandomValue(int depth, Random random) => random.Next(depth <= 0 ? 5 : 8) switch
    {
        0 => null,
        1 => random.Next(4000, 4003),
        < 5 => Pick(Texts, random),
        5 => new JsonArray(RandomValue(depth, random), RandomValue(depth - 1, random)),
        _ => RandomObject(depth, random),
    };

    private static JsonNode RandomMarks(JsonNode? value, Random random) => value switch
    {
        _ when random.Next(12) == 0 => true,
        JsonObject members =>
            new JsonObject(members.Select(member => KeyValuePair.Create(member.Key, (JsonNode?)RandomMarks(member.Value, random)))),
        JsonArray items => new JsonArray([.. items.Select(item => RandomMarks(item, random))]),
        _ => false,
    };

    private static T Pick<T>(T[] choices, Random random) => choices[random.Next(choices.Length)];
}
