namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>A requirement on the values of a request.</summary>
internal abstract record Constraint
{
    private Constraint()
    {
    }

    public sealed record All(IReadOnlyList<Constraint> Parts) : Constraint;

    public sealed record Any(IReadOnlyList<Constraint> Parts) : Constraint;

    /// <param name="Samples">
    /// Identifies a variable, and holds one value from each range that its comparisons can distinguish. Null is an unknown value.
    /// </param>
    public sealed record Test(HashSet<double?> Samples, Func<double?, bool> Accepts) : Constraint;
}
