using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Fields;

/// <summary>The stored forms of the values in a valid policy.</summary>
internal static class StoredValues
{
    /// <summary>Stores false like an omitted field, so that it is no difference between versions.</summary>
    public static bool? TrueOrOmitted(bool? flag) => flag == true ? true : null;

    public static List<string?>? Distinct(IReadOnlyList<string?>? items) => items?.Distinct(StringComparer.Ordinal).ToList();

    public static TimeoutSpec Timeout(long? milliseconds) => milliseconds is { } time ? TimeoutSpec.After(time) : TimeoutSpec.Never;

    public static List<string> Patterns(IReadOnlyList<string?>? names) => (names ?? [])
        .Select(name => PrincipalPattern.TryParse(name, out var pattern) ? pattern.ToString() : null)
        .OfType<string>().Distinct(StringComparer.Ordinal).ToList();

    public static List<string>? Principals(IReadOnlyList<string?>? names, bool hasLookup = false) => names?
        .Select(name => hasLookup && Lookup.Parse(name) is { } lookup ? lookup.Text : Principal.Parse(name!).Text)
        .Distinct(StringComparer.Ordinal).ToList();

    public static EscalationSpec Level(EscalationSpec level) => level with { To = Principals(level.To) };

    public static StageSpec Stage(StageSpec stage) => stage with
    {
        Rules = stage.AnyOf is null ? Rules(stage.Rules) : null,
        AnyOf = stage.AnyOf?.Select(Rules).ToList(),
        ShareVotes = TrueOrOmitted(stage.ShareVotes),
        Mandatory = TrueOrOmitted(stage.Mandatory),
    };

    private static List<RuleSpec>? Rules(IReadOnlyList<RuleSpec?>? rules) => rules?
        .Select(rule => rule! with { From = Principals(rule.From, rule.HasLookup()), Fallback = Principals(rule.Fallback) }).ToList();
}
