using System.Text.Json.Serialization;
using Approvals.Domain.Conditions;

namespace Approvals.Domain.Policy;

/// <summary>The result of a conditional stage's <c>when</c> for one request.</summary>
/// <param name="Index">The zero-based position among all stages of the policy, including skipped stages.</param>
public sealed record StageCondition(int Index, string? Name, Condition When, ConditionEvaluation Result)
{
    /// <summary>An unknown result counts as true, so that missing data never removes an approver.</summary>
    [JsonIgnore]
    public bool Applies => Result.Held || Result.Unknown;
}
