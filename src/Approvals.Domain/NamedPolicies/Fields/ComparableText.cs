using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Fields;

/// <summary>Writes terms as strings that are equal if the terms have the same effect.</summary>
internal static class ComparableText
{
    /// <summary>The order and repeats of principals have no effect.</summary>
    public static string Of(IEnumerable<Principal>? people) => people is null
        ? "-"
        : string.Join('\n', people.Select(person => person.Text).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    public static string Of(IEnumerable<Stage> stages) => string.Join("\n\n", stages.Select(stage =>
        $"{stage.Name}\n{stage.IsMandatory}\n{stage.ShareVotes}\n{stage.TimeoutMs}\n{Of(stage.When)}\n"
        + string.Join("\n|", stage.Sets().Select(rules => string.Join("\n;", rules.Select(Of).Order(StringComparer.Ordinal))))));

    public static string Of(IEnumerable<EscalationLevel> levels) =>
        string.Join("\n\n", levels.Select(level => $"{level.AfterMs}: {Of(level.To)}"));

    public static string Of(IEnumerable<AutoRejectRule>? rules) =>
        string.Join('\0', (rules ?? []).Select(rule => Of(rule.When) + rule.Reason));

    public static string Of(Condition? condition) =>
        condition is null ? "" : CanonicalJson.Write(JsonSerializer.SerializeToElement(condition, DomainJson.Compact.Condition));

    public static string Of(IEnumerable<InputDefinition> inputs) => string.Join('\n', inputs
        .Select(input => CanonicalJson.Write(JsonSerializer.SerializeToElement(input, DomainJson.Compact.InputDefinition)))
        .Order(StringComparer.Ordinal));

    private static string Of(Rule rule) =>
        $"{rule.Min} of {string.Join('\n', rule.Written().Order(StringComparer.Ordinal))}\n:{Of(rule.Fallback)}\n:{Of(rule.When)}";
}
