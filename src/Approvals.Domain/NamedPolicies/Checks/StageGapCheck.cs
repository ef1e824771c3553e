using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds a number between the ranges of two stages, by evaluating their conditions at and between the limits.</summary>
internal static class StageGapCheck
{
    private const int MaxLimits = 50;
    private const int MaxPathDepth = 10;

    public static IEnumerable<PolicyWarning> Of(NamedPolicy policy) => PolicyLeaf.Of(policy)
        .Select(leaf => leaf.Condition)
        .Where(leaf => leaf.IsOrdering() && leaf.Value!.Parse().ValueKind == JsonValueKind.Number)
        .Where(leaf => leaf.Path is not null && JsonPointer.Names(leaf.Path).Count() <= MaxPathDepth)
        .Take(MaxLimits)
        .GroupBy(leaf => leaf.Path!, leaf => leaf.Value!.Parse().GetDouble(), StringComparer.Ordinal)
        .SelectMany(limits => On(policy, limits.Key, [.. limits.Order()]).Take(1));

    private static IEnumerable<PolicyWarning> On(NamedPolicy policy, string path, List<double> limits)
    {
        var stages = policy.Terms().Stages;
        double[] values = [.. limits, .. limits.Zip(limits.Skip(1), (low, high) => low / 2 + high / 2), double.MinValue, double.MaxValue];
        var requests = values.Where(double.IsFinite).Distinct().ToDictionary(value => value, value => RequestWith(path, value));
        var ranges = stages.Select(stage => requests.Keys.Where(value => MayApply(stage, requests[value])).ToHashSet()).ToList();
        var tiers = ranges.Index().Where(tier => tier.Item.Count > 0).ToList();
        return
            from value in requests.Keys.Order()
            where !(policy.Document.AutoReject ?? []).Any(rule => requests[value].Evaluate(rule!.When!).Held)
            from lower in tiers.Where(tier => tier.Item.Max() < value).OrderByDescending(tier => tier.Item.Max()).Take(1)
            from upper in tiers.Where(tier => tier.Item.Min() > value).OrderBy(tier => tier.Item.Min()).Take(1)
            where !ranges.Exists(range => range.Contains(value) && IsTierBetween(range, lower.Item, upper.Item))
            select new PolicyWarning(
                policy.Name,
                $"{StageChecks.NameOf(stages[lower.Index], lower.Index)} and {StageChecks.NameOf(stages[upper.Index], upper.Index)} "
                + $"are both skipped if {ConditionText.NameOf(path)} is {value.ToString("G15", CultureInfo.InvariantCulture)}, "
                + "which is between their ranges.",
                "Use the same limit in both stages, with le in one and gt in the other.")
            {
                Code = PolicyWarningCodes.StageCanBeSkipped,
                Path = $"stages[{upper.Index}].when",
            };
    }

    /// <summary>A stage that spans both ranges, such as the manager's, applies in addition to them and does not close their gap.</summary>
    private static bool IsTierBetween(HashSet<double> range, HashSet<double> lower, HashSet<double> upper) =>
        !range.IsSupersetOf(lower.Concat(upper));

    private static bool MayApply(Stage stage, ConditionEvaluator request) =>
        MayHold(stage.When, request) && stage.Rules.Any(rule => MayHold(rule.When, request));

    private static bool MayHold(Condition? when, ConditionEvaluator request) =>
        when is null || request.Evaluate(when) is not { Held: false, Unknown: false };

    private static ConditionEvaluator RequestWith(string path, double value)
    {
        var context = JsonPointer.Names(path).Reverse().Aggregate((JsonNode)value, (inner, name) => new JsonObject { [name] = inner });
        return new ConditionEvaluator(new RawJson(context.ToJsonString()));
    }
}
