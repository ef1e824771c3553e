using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Testing;
using FsCheck;
using FsCheck.Fluent;
using static Approvals.Testing.NaiveEvaluator;

namespace Approvals.Domain.Tests.Conditions;

/// <summary>Compares the evaluator with a naive judge, on random expressions and contexts of which many cannot be judged.</summary>
public sealed class ThreeValuedTests
{
    private static readonly int Expressions = Rounds.Of(5_000);

    private static readonly string[] Names = ["a", "b", "missing"];

    private static readonly string[] Values =
    [
        "null", "true", "false", "0", "5", "5000", "-1.5", "\"5000\"", "\"20000\"", "\"dev\"", "\"production\"", "\"prod\"", "\"true\"",
        "\"2027-01-31T01:00:00-08:00\"", "\"2027-01-31T09:30:00Z\"", "\"2027-01-31\"", "[]", "[5]", "[\"dev\"]", "[\"dev\",5]", "[\"production\",null]", "[[5],\"prod\"]", "{}", "{\"a\":5}",
    ];

    [Fact]
    [Trait("Tier", "CI")]
    public void Expression_approves_exactly_where_a_naive_judge_says_yes()
    {
        var tried = new Dictionary<Answer, int> { [Answer.No] = 0, [Answer.Unknown] = 0, [Answer.Yes] = 0 };
        Prop.ForAll(Arb.From(CaseGen()), one =>
        {
            var expected = Judge(one.Condition, one.Context);
            tried[expected]++;
            var evaluation = ConditionEvaluator.Evaluate(one.Condition, new RawJson(one.Context.ToJsonString()));
            (evaluation.Held, evaluation.Unknown).ShouldBe((expected == Answer.Yes, expected == Answer.Unknown), one.ToString());
            evaluation.Findings.Select(found => (found.Held, found.Unknown))
                .ShouldBe(Leaves(one.Condition).Select(leaf => Judge(leaf, one.Context)).Select(answer => (answer == Answer.Yes, answer == Answer.Unknown)), one.ToString());
        }).CheckSeeded(Expressions, () => tried.Values.ShouldAllBe(count => count > Expressions / 10));
    }

    private sealed record Case(Condition Condition, JsonObject Context)
    {
        public override string ToString() => $"{JsonSerializer.Serialize(Condition, DomainJson.Compact.Condition)} of {Context.ToJsonString()}";
    }

    private static Gen<Case> CaseGen() =>
        from a in Gen.Elements(Values)
        from b in Gen.Elements(Values)
        from condition in ConditionGen(3)
        select new Case(condition, JsonNode.Parse($$"""{"a":{{a}},"b":{{b}}}""")!.AsObject());

    private static Gen<Condition> ConditionGen(int depth) => depth == 0 ? LeafGen() : Gen.Frequency(
        (3, LeafGen()),
        (2, ConditionGen(depth - 1).Select(part => new Condition { Not = part })),
        (1, from count in Gen.Choose(1, 3) from parts in ConditionGen(depth - 1).ListOf(count) select new Condition { All = [.. parts] }),
        (1, from count in Gen.Choose(1, 3) from parts in ConditionGen(depth - 1).ListOf(count) select new Condition { Any = [.. parts] }));

    /// <summary>Only what a create takes: other leaves are refused.</summary>
    private static Gen<Condition> LeafGen() =>
        (from name in Gen.Elements(Names)
         from op in Gen.Elements(ConditionValidator.Operators.ToArray())
         from value in Gen.Elements(Values)
         select new Condition { Path = "/" + name, Op = op, Value = op == "exists" ? null : new RawJson(value) }).Where(leaf => ConditionValidator.FindError(leaf) is null);

    private static Answer Judge(Condition condition, JsonObject context) => Evaluate(JsonSerializer.SerializeToNode(condition, DomainJson.Compact.Condition)!, context);

    private static IEnumerable<Condition> Leaves(Condition condition) =>
        condition.Op is not null ? [condition] : (condition.All ?? condition.Any ?? [condition.Not!]).SelectMany(Leaves);
}
