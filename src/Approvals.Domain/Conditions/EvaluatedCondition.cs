using Approvals.Domain.Json;

namespace Approvals.Domain.Conditions;

/// <summary>A result together with its inputs, so that it is never reused for another condition, context or workload.</summary>
internal sealed class EvaluatedCondition(
    Condition evaluated, RawJson evaluatedContext, RawJson? evaluatedClaims, ConditionEvaluation result)
{
    /// <returns>Null if the result belongs to other inputs.</returns>
    public ConditionEvaluation? ResultFor(Condition condition, RawJson context, RawJson? claims) =>
        ReferenceEquals(condition, evaluated) && ReferenceEquals(context, evaluatedContext) && ReferenceEquals(claims, evaluatedClaims)
            ? result
            : null;
}
