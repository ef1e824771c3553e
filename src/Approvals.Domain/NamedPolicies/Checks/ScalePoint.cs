namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>An operand as a number. A proof treats different scales as independent, which can lose a proof but never invent one.</summary>
/// <param name="Samples">The possible values at and next to the operand, or all values of a short scale.</param>
internal sealed record ScalePoint(string Scale, double Position, IReadOnlyList<double> Samples)
{
    /// <summary>A value that differs from every operand and has no order, such as a word that is compared with dates.</summary>
    public const double Unordered = double.NaN;

    public static ScalePoint True(string scale) => Finite(scale, position: 1, count: 2);

    public static ScalePoint Finite(string scale, double position, int count) =>
        new(scale, position, [.. Enumerable.Range(0, count).Select(value => (double)value)]);

    public static ScalePoint Continuous(string scale, double position) =>
        new(scale, position, [Math.BitDecrement(position), position, Math.BitIncrement(position)]);
}
