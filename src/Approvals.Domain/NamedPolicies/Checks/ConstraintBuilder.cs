using Approvals.Domain.Conditions;
using Approvals.Domain.NamedPolicies.Fields;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Translates the result of a condition into a constraint that every request with that result satisfies.</summary>
/// <param name="conditions">All conditions that will be translated.</param>
internal sealed class ConstraintBuilder(NamedPolicy policy, IReadOnlyList<Condition> conditions)
{
    /// <summary>The longest operand that a proof reads, in characters.</summary>
    private const int MaxOperand = 1_000;

    private readonly OperandScales scales = new(policy, conditions);
    private readonly Dictionary<(string? Path, string? Claim, string? Fact, string Scale), HashSet<double?>> variables = [];

    public Constraint Is(Condition condition, bool result) => Translate(condition, result, orUnknown: false);

    /// <summary>The condition has the opposite result, or is unknown.</summary>
    public Constraint IsNot(Condition condition, bool result) => Translate(condition, !result, orUnknown: true);

    private static Constraint Join(IEnumerable<Constraint> parts, bool needsAll) =>
        needsAll ? new Constraint.All([.. parts]) : new Constraint.Any([.. parts]);

    private static bool? Compare(double? sample, string op, double operand) => (sample, op) switch
    {
        (null, _) => null,
        (_, "eq") => sample == operand,
        (_, "ne") => sample != operand,
        (ScalePoint.Unordered, _) => null,
        (_, "lt") => sample < operand,
        (_, "le") => sample <= operand,
        (_, "gt") => sample > operand,
        _ => sample >= operand,
    };

    private Constraint Translate(Condition condition, bool result, bool orUnknown)
    {
        if (condition.Not is { } not)
            return Translate(not, !result, orUnknown);
        if ((condition.All ?? condition.Any) is { } parts)
            return Join(parts.Select(part => Translate(part, result, orUnknown)), needsAll: (condition.All is not null) == result);
        // A work limit can make one such condition unknown although an identical one has a result.
        if (orUnknown && (condition.Where is not null || condition.Op is "matches" or "runsOnly"))
            return new Constraint.All([]);
        if (condition.Op == "exists")
            return Test(condition, "eq", ScalePoint.True("exists"), result, orUnknown);
        var comparison = Comparison(condition, result, orUnknown);
        if (orUnknown || condition.Where is not null)
            return comparison;
        return new Constraint.All([comparison, Is(condition with { Op = "exists" }, result: true)]);
    }

    private Constraint Comparison(Condition leaf, bool result, bool orUnknown)
    {
        var isReadable = leaf.IsOrdering() || leaf.Op is "eq" or "ne" or "in" || FactOperands.ComparesPrincipals(leaf);
        var points = isReadable && leaf.Value?.Text.Length <= MaxOperand ? scales.PointsOf(leaf).ToList() : [];
        if (points.Count == 0)
            return Test(leaf, "eq", ScalePoint.True($"condition {ComparableText.Of(leaf)}"), result, orUnknown);
        var op = leaf.Op is "in" or "contains" ? "eq" : leaf.Op!;
        return Join(points.Select(point => Test(leaf, op, point, result, orUnknown)), needsAll: !result || points.Count == 1);
    }

    private Constraint.Test Test(Condition leaf, string op, ScalePoint point, bool result, bool orUnknown)
    {
        var key = (leaf.Path, leaf.Claim, leaf.Fact, point.Scale);
        if (!variables.TryGetValue(key, out var samples))
            samples = variables[key] = [null];
        foreach (var sample in point.Samples)
            samples.Add(sample);
        return new Constraint.Test(samples, sample => Compare(sample, op, point.Position) is { } held ? held == result : orUnknown);
    }
}
