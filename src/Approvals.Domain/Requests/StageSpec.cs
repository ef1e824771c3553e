using System.Text.Json.Serialization;
using Approvals.Domain.Conditions;
using Approvals.Domain.Policy;

namespace Approvals.Domain.Requests;

/// <summary>A <see cref="Stage"/> as it was sent.</summary>
public sealed record StageSpec(
    string? Name, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<RuleSpec?>? Rules)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Condition? When { get; init; }

    /// <summary>If true, only votes under the stage's own rules can satisfy it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Mandatory { get; init; }

    /// <summary>In place of <see cref="Rules"/>: sets of rules, of which one completes the stage. Only in a named policy.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<IReadOnlyList<RuleSpec?>?>? AnyOf { get; init; }

    /// <summary>If true, an approving vote counts toward every rule that names the voter. Only in a named policy.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? ShareVotes { get; init; }

    /// <summary>Restarts the deadline when the stage opens. Only in a named policy.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? TimeoutMs { get; init; }

    /// <summary>The rules of all sets, each with its path in the stage, such as <c>anyOf[1][0]</c>.</summary>
    public IEnumerable<(string Path, RuleSpec Rule)> AllRules() => (AnyOf ?? [])
        .SelectMany((rules, set) => WithPaths($"anyOf[{set}]", rules))
        .Concat(WithPaths("rules", Rules));

    /// <summary>The paths of the fields that only a named policy can have.</summary>
    public IEnumerable<string> PolicyOnlyFields()
    {
        if (AnyOf is not null)
            yield return "anyOf";
        if (ShareVotes == true)
            yield return "shareVotes";
        if (TimeoutMs is not null)
            yield return "timeoutMs";
        foreach (var (index, rule) in (Rules ?? []).Index())
        {
            if (rule?.When is not null)
                yield return $"rules[{index}].when";
            if (rule?.Fallback is not null)
                yield return $"rules[{index}].fallback";
            if (rule?.HasLookup() == true)
                yield return $"rules[{index}].from";
        }
    }

    private static IEnumerable<(string Path, RuleSpec Rule)> WithPaths(string path, IReadOnlyList<RuleSpec?>? rules) =>
        (rules ?? []).Index().Where(rule => rule.Item is not null).Select(rule => ($"{path}[{rule.Index}]", rule.Item!));
}
