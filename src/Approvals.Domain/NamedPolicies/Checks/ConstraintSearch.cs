namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Searches by backtracking for values that satisfy constraints, within a fixed amount of work.</summary>
internal sealed class ConstraintSearch
{
    private const int MaxSteps = 500_000;
    private const int MaxDepth = 200;

    private int steps;

    private ConstraintSearch()
    {
    }

    /// <returns>False only if no values satisfy all constraints. A search that reaches a limit returns true.</returns>
    public static bool MayBeSatisfiable(IReadOnlyList<Constraint> constraints) =>
        new ConstraintSearch().Search(new Constraint.All(constraints), [], depth: 0);

    /// <param name="remaining">The samples that each variable can still have.</param>
    private bool Search(Constraint goal, Dictionary<HashSet<double?>, double?[]> remaining, int depth)
    {
        steps += remaining.Count;
        if (steps > MaxSteps || depth > MaxDepth)
            return true;
        var choices = new List<Constraint.Any>();
        if (!Narrow(goal, remaining, choices))
            return false;
        var open = choices.Select(choice => new Constraint.Any([.. choice.Parts.Where(part => IsPossible(part, remaining))]))
            .OrderBy(choice => choice.Parts.Count)
            .ToList();
        return open.Count == 0 || open[0].Parts.Any(part => Search(new Constraint.All([part, .. open.Skip(1)]), new(remaining), depth + 1));
    }

    /// <summary>Applies the tests that must hold, and collects the choices.</summary>
    /// <returns>False if a variable has no sample left.</returns>
    private bool Narrow(Constraint constraint, Dictionary<HashSet<double?>, double?[]> remaining, List<Constraint.Any> choices)
    {
        if (++steps > MaxSteps)
            return true;
        switch (constraint)
        {
            case Constraint.All all:
                return all.Parts.All(part => Narrow(part, remaining, choices));
            case Constraint.Test test:
                remaining[test.Samples] = [.. Accepted(test, remaining)];
                return remaining[test.Samples].Length > 0;
            default:
                choices.Add((Constraint.Any)constraint);
                return true;
        }
    }

    private bool IsPossible(Constraint constraint, Dictionary<HashSet<double?>, double?[]> remaining)
    {
        if (++steps > MaxSteps)
            return true;
        return constraint switch
        {
            Constraint.All all => all.Parts.All(part => IsPossible(part, remaining)),
            Constraint.Any any => any.Parts.Any(part => IsPossible(part, remaining)),
            _ => Accepted((Constraint.Test)constraint, remaining).Any(),
        };
    }

    private IEnumerable<double?> Accepted(Constraint.Test test, Dictionary<HashSet<double?>, double?[]> remaining)
    {
        var samples = remaining.GetValueOrDefault(test.Samples) ?? [.. test.Samples];
        steps += samples.Length;
        return samples.Where(test.Accepts);
    }
}
