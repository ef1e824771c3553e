using Approvals.Domain.Conditions;
using Approvals.Domain.Principals;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds conditions on facts that no request can meet.</summary>
public static class FactChecks
{
    /// <summary>The groups that conditions compare with the initiator's groups, each with the first field that names it.</summary>
    public static IEnumerable<(Principal Group, string Path)> ComparedGroups(NamedPolicy policy) => PolicyLeaf.Of(policy)
        .Where(leaf => leaf.Condition.Fact == FactPointers.InitiatorGroups)
        .SelectMany(leaf => FactOperands.PrincipalsIn(leaf.Condition).Select(name => (Group: name, Path: leaf.Field)))
        .DistinctBy(entry => entry.Group);

    /// <summary>Reports ranges such as "from 17 and before 9".</summary>
    internal static IEnumerable<PolicyWarning> EmptyTimeRanges(NamedPolicy policy)
    {
        foreach (var node in policy.Document.Conditions().SelectMany(condition => condition.Nodes()))
        {
            var bounds = (node.All ?? []).Where(part => FactPointers.IsTime(part.Fact)).ToList();
            var range = new Condition { All = bounds };
            if (bounds.Count < 2 || !ConditionProof.IsNeverTrue(policy, range))
                continue;
            var leaf = PolicyLeaf.Of(policy).First(candidate => ReferenceEquals(candidate.Condition, bounds[0]));
            yield return leaf.Warning(
                PolicyWarningCodes.SuspiciousValue,
                $"In {leaf.Field}, “{ConditionText.Shortened(ConditionText.Of(range))}” is never true.",
                "For a range across midnight, or for several days, use any instead of all.");
        }
    }
}
