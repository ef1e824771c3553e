using System.Text.Json.Serialization;

namespace Approvals.Domain.Conditions;

/// <summary>The result of an auto-approval expression.</summary>
/// <param name="Findings">The result of every leaf, in the order of the expression.</param>
/// <param name="Unknown">True if the expression neither holds nor is false, because a part that it depends on cannot be judged.</param>
public sealed record ConditionEvaluation(
    bool Held,
    IReadOnlyList<ConditionResult> Findings,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Unknown = false);
