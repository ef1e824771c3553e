using Xunit;
using Xunit.Sdk;

namespace Approvals.Testing;

/// <summary>A theory with expensive cases. The fast tier runs a sample of them, and the others are in the Exhaustive tier.</summary>
/// <param name="fastCases">The size of the sample. It starts with the first case, and is evenly spaced.</param>
[XunitTestCaseDiscoverer("Approvals.Testing." + nameof(MatrixTheoryDiscoverer), "Approvals.Testing")]
[AttributeUsage(AttributeTargets.Method)]
public sealed class MatrixTheoryAttribute(int fastCases = 1) : TheoryAttribute
{
    public int FastCases => fastCases;

    /// <summary>The size of the sample that CI runs in addition to the fast one. By default, CI runs all cases.</summary>
    public int CiCases { get; set; } = int.MaxValue;
}
