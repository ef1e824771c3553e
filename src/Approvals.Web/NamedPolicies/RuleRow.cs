using Approvals.Domain.Conditions;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Policy;
using Approvals.Facts.Summary;
using Approvals.Web.Components;

namespace Approvals.Web.NamedPolicies;

/// <summary>One rule in the table of a complex policy.</summary>
/// <param name="Title">Names the stage and, if the stage has several, the alternative.</param>
internal sealed record RuleRow(Sentence Title, Stage Stage, Rule Rule)
{
    public Sentence Approvers => RuleText.Of(Rule with { When = null, Fallback = null }).Capitalized();

    public string Applies => (Stage.When, Rule.When) switch
    {
        ({ } stage, { } rule) => $"The stage: if {ConditionText.Of(stage)}. This rule: if {ConditionText.Of(rule)}.",
        ({ } stage, null) => $"If {ConditionText.Of(stage)}",
        (null, { } rule) => $"If {ConditionText.Of(rule)}",
        _ => "Always",
    };

    public Sentence? Fallback => Rule.Fallback is { } fallback ? Sentence.List(fallback, "or") : null;

    public string? Time => Stage.TimeoutMs is { } timeout ? PolicyWords.Duration(timeout) : null;

    /// <summary>One rule, or two plain rules, are easier to read as a sentence.</summary>
    public static bool NeedsTable(IReadOnlyList<Stage> stages)
    {
        var rules = stages.Sum(stage => stage.Rules.Count);
        return rules > 2 || (rules == 2 && !stages.All(IsPlain));
    }

    public static IEnumerable<RuleRow> Of(IReadOnlyList<Stage> stages)
    {
        foreach (var (position, stage) in stages.Index())
        {
            var name = stage.Name is null ? Sentence.Of($"Stage {position + 1}") : Sentence.Of($"{position + 1}. {stage.Name}");
            foreach (var (alternative, rules) in stage.Sets().Index())
            {
                var title = stage.AnyOf is null ? name : Sentence.Of($"{name}, alternative {alternative + 1}");
                foreach (var rule in rules)
                    yield return new RuleRow(title, stage, rule);
            }
        }
    }

    private static bool IsPlain(Stage stage) =>
        stage.AnyOf is null && stage.TimeoutMs is null && stage.Rules.All(rule => rule.When is null && rule.Fallback is null);
}
