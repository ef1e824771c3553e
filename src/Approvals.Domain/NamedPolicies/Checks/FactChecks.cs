using Approvals.Domain.Conditions;
using Approvals.Domain.Principals;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds the operands of conditions on facts that must be checked against the directory.</summary>
public static class FactChecks
{
    /// <summary>The groups that conditions compare with the initiator's groups, each with the first field that names it.</summary>
    public static IEnumerable<(Principal Group, string Path)> ComparedGroups(NamedPolicy policy) => PolicyLeaf.Of(policy)
        .Where(leaf => leaf.Condition.Fact == FactPointers.InitiatorGroups)
        .SelectMany(leaf => FactOperands.PrincipalsIn(leaf.Condition).Select(name => (Group: name, Path: leaf.Field)))
        .DistinctBy(entry => entry.Group);
}
