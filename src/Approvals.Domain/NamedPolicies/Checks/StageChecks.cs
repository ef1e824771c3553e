using Approvals.Domain.Conditions;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds conditional stages that a request can pass without their approvers, and stages that an escalation cannot help.</summary>
public static class StageChecks
{
    /// <summary>The subject of a warning about a stage, such as <c>Stage “CFO”</c> or <c>Stage 2</c>.</summary>
    /// <param name="index">Zero-based.</param>
    public static string NameOf(Stage stage, int index) => stage.Name is null ? $"Stage {index + 1}" : $"Stage “{stage.Name}”";

    internal static IEnumerable<PolicyWarning> Of(NamedPolicy policy)
    {
        var terms = policy.Terms();
        foreach (var (index, stage) in terms.Stages.Index())
        {
            if (HasGapBetweenAlternatives(policy, stage))
                yield return NoAlternativeApplies(policy, stage, index);
            foreach (var set in (stage.AnyOf ?? []).Index().Where(set => set.Item.Count > 1 && HasMixedConditions(set.Item)))
                yield return AlternativeCanShrink(policy, stage, index, set.Index);
            if (policy.Document.Stages?[index]?.Mandatory == true)
            {
                if (terms.Escalation.Count > 0)
                    yield return NotEscalated(policy, stage, index);
            }
            else if (ConditionOf(stage) is { } when && Bypasses(policy, terms, stage, when).ToList() is { Count: > 0 } bypasses)
            {
                yield return CanBeSkipped(policy, stage, index, bypasses);
            }
        }
    }

    /// <summary>A table of signing limits has no row for an amount above the highest limit.</summary>
    private static bool HasGapBetweenAlternatives(NamedPolicy policy, Stage stage)
    {
        if (stage.Rules.Count < 2 || stage.Rules.Any(rule => rule.When is null))
            return false;
        return !ConditionProof.Covers(policy, stage.When, [.. stage.Rules.Select(rule => rule.When!)]);
    }

    private static PolicyWarning NoAlternativeApplies(NamedPolicy policy, Stage stage, int index) =>
        new(
            policy.Name,
            $"{NameOf(stage, index)} is skipped if none of its rules applies, such as for an amount above the highest limit.",
            "Add a rule without a condition. To skip the stage on purpose, put the condition on the stage.")
        {
            Code = PolicyWarningCodes.StageCanBeSkipped,
            Path = $"stages[{index}].{(stage.AnyOf is null ? "rules" : "anyOf")}",
        };

    private static bool HasMixedConditions(IReadOnlyList<Rule> rules) =>
        rules.DistinctBy(rule => ComparableText.Of(rule.When), StringComparer.Ordinal).Skip(1).Any();

    private static PolicyWarning AlternativeCanShrink(NamedPolicy policy, Stage stage, int index, int set) =>
        new(
            policy.Name,
            $"{NameOf(stage, index)} has an alternative that needs fewer approvals if a condition is false. "
            + "A false condition removes only its own rule, and the other rules then complete the stage.",
            "To make the whole alternative conditional, give each of its rules the same condition.")
        {
            Code = PolicyWarningCodes.StageCanBeSkipped,
            Path = $"stages[{index}].anyOf[{set}]",
        };

    /// <summary>The stage's own condition, or else that one of its conditional rules applies; null if it has neither.</summary>
    private static Condition? ConditionOf(Stage stage) => stage.When
        ?? (stage.Rules.Select(rule => rule.When).OfType<Condition>().ToList() is [_, ..] ofRules ? new() { Any = ofRules } : null);

    /// <summary>Lists every way around the stage that cannot be ruled out. The model test relies on this list being complete.</summary>
    private static IEnumerable<string> Bypasses(NamedPolicy policy, ApprovalRequest terms, Stage stage, Condition when)
    {
        var alwaysNeedsVotes = terms.Stages.Any(other => other.IsMandatory && other.AlwaysApplies());
        if (!alwaysNeedsVotes && policy.Document.AutoApprove is { } autoApprove && !ConditionProof.Excludes(policy, autoApprove, when))
            yield return "autoApprove can approve the request first";
        if (!alwaysNeedsVotes && policy.Document.Allowance is not null)
            yield return "an allowance can approve the request";
        var outsiders = terms.Escalation.SelectMany(level => level.To).Distinct().ToList();
        outsiders.RemoveAll(target => CountsForAllRules(target, stage));
        if (outsiders.Count > 0)
            yield return $"after an escalation, {string.Join(", ", outsiders)} can approve in place of the stage's approvers";
    }

    /// <summary>Under a named policy, a service does not count for a rule that names nobody.</summary>
    private static bool CountsForAllRules(Principal target, Stage stage) =>
        stage.Rules.All(rule => rule.IsAnyone ? target.Kind != PrincipalKind.Service : rule.From.Contains(target));

    private static PolicyWarning CanBeSkipped(NamedPolicy policy, Stage stage, int index, List<string> bypasses) =>
        new(
            policy.Name,
            $"{NameOf(stage, index)} can be skipped even when it applies: {string.Join("; ", bypasses)}.",
            "Set mandatory to true on the stage, so that only its own approvers can complete it.")
        {
            Code = PolicyWarningCodes.StageCanBeSkipped,
            Path = stage.When is null ? $"stages[{index}]" : $"stages[{index}].when",
        };

    private static PolicyWarning NotEscalated(NamedPolicy policy, Stage stage, int index) =>
        new(
            policy.Name,
            $"{NameOf(stage, index)} is mandatory, so escalation targets cannot vote in it. "
            + "While the stage is open, an escalation only reminds its own approvers.",
            "Add backup approvers to the stage's rules, and use remindBeforeMs instead of escalation.")
        {
            Code = PolicyWarningCodes.MandatoryStageNotEscalated,
            Path = $"stages[{index}].mandatory",
        };
}
