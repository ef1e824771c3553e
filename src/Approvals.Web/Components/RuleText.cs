using Approvals.Domain.Conditions;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;

namespace Approvals.Web.Components;

/// <summary>The wording of a rule, on request pages and policy pages.</summary>
public static class RuleText
{
    public const string SharedVotes =
        "An approval counts for every rule here that names the voter, even if it was given in an earlier stage. "
        + "An approval on someone's behalf counts only once.";

    /// <summary>The approvers that a rule requires, as part of a sentence: <c>2 people from finance</c>.</summary>
    /// <param name="most">The longest list of names. By default, every name is listed.</param>
    public static Sentence Of(Rule rule, int most = int.MaxValue)
    {
        var approvers = rule.Lookups is { } lookups ? WithLookups(rule, lookups, most) : Named(rule, most);
        if (rule.Fallback is { } fallback)
            approvers = Sentence.Of($"{approvers} (fallback: {Sentence.List(fallback, "or", most)})");
        return rule.When is { } when ? Sentence.Of($"{approvers} (if {ConditionText.Of(when)})") : approvers;
    }

    private static Sentence WithLookups(Rule rule, IReadOnlyList<Lookup> lookups, int most)
    {
        var names = rule.From.Take(most).Select(name => Sentence.Of($"{name}"));
        var anyOf = Sentence.List(lookups.Select(lookup => Sentence.Plain(lookup.Describe())).Concat(names), "or");
        var isPerson = rule is { Min: 1, From.Count: 0 } && lookups.All(lookup => lookup.Pointer is null);
        return isPerson ? anyOf : Sentence.Of($"{DisplayText.Count(rule.Min, "person", "people")} from {anyOf}");
    }

    private static Sentence Named(Rule rule, int most)
    {
        if (rule.IsAnyone)
            return rule.Min == 1 ? Sentence.Plain("any approver") : Sentence.Of($"any {rule.Min} approvers");
        var anyOf = Sentence.List(rule.From, "or", most);
        if (rule.From.Any(principal => principal.Kind == PrincipalKind.Group))
            return Sentence.Of($"{DisplayText.Count(rule.Min, "person", "people")} from {anyOf}");
        var allOf = Sentence.List(rule.From, "and", most);
        return (rule.Min, rule.From.Count) switch
        {
            (1, 1) => anyOf,
            (1, 2) => Sentence.Of($"either {anyOf}"),
            (1, _) => Sentence.Of($"one of {anyOf}"),
            (2, 2) => Sentence.Of($"both {allOf}"),
            _ when rule.Min == rule.From.Count => Sentence.Of($"all of {allOf}"),
            _ => Sentence.Of($"any {rule.Min} of {allOf}"),
        };
    }
}
