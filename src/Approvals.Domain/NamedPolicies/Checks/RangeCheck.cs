using Approvals.Domain.Conditions;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds comparisons of one value that confuse <c>all</c> with <c>any</c>, such as "from 17 and before 9".</summary>
internal static class RangeCheck
{
    public static IEnumerable<PolicyWarning> Of(NamedPolicy policy)
    {
        foreach (var node in policy.Document.Conditions().SelectMany(condition => condition.Nodes()))
        {
            var isAll = node.All is not null;
            var comparisons = (node.All ?? node.Any ?? []).Where(part => part.Op is not null);
            foreach (var bounds in comparisons.GroupBy(part => (part.Path, part.Claim, part.Fact), (_, parts) => parts.ToList()))
            {
                var range = isAll ? new Condition { All = bounds } : new Condition { Any = bounds };
                if (bounds.Count < 2 || !ConditionProof.IsNeverTrue(policy, isAll ? range : new Condition { Not = range }))
                    continue;
                var leaf = PolicyLeaf.Of(policy).First(candidate => ReferenceEquals(candidate.Condition, bounds[0]));
                yield return leaf.Warning(
                    PolicyWarningCodes.SuspiciousValue,
                    $"In {leaf.Field}, “{ConditionText.Shortened(ConditionText.Of(range))}” is never {(isAll ? "true" : "false")}.",
                    isAll ? "Correct the values, or use any instead of all." : "Correct the values, or use all instead of any.");
            }
        }
    }
}
