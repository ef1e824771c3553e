using Xunit;
using Xunit.Sdk;

namespace Approvals.Testing;

/// <summary>A theory with expensive cases. <c>./test</c> runs a sample of them, and the others are in the CI tier.</summary>
/// <param name="fastCases">The size of the sample. It starts with the first case, and is evenly spaced.</param>
[XunitTestCaseDiscoverer("Approvals.Testing." + nameof(MatrixTheoryDiscoverer), "Approvals.Testing")]
[AttributeUsage(AttributeTargets.Method)]
public sealed class MatrixTheoryAttribute(int fastCases = 1) : TheoryAttribute
{
    public int FastCases => fastCases;

    /// <summary>The size of the sample that CI runs in addition to the fast one. The others move to the release tier.</summary>
    public int CiCases { get; set; } = int.MaxValue;
}
