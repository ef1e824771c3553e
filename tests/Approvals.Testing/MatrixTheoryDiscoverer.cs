using Xunit.Abstractions;
using Xunit.Sdk;

namespace Approvals.Testing;

/// <summary>Implements <see cref="MatrixTheoryAttribute"/>, because xUnit 2 has no traits for single cases.</summary>
public sealed class MatrixTheoryDiscoverer(IMessageSink diagnosticMessageSink) : TheoryDiscoverer(diagnosticMessageSink)
{
    public override IEnumerable<IXunitTestCase> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions, ITestMethod testMethod, IAttributeInfo theoryAttribute)
    {
        var cases = base.Discover(discoveryOptions, testMethod, theoryAttribute).ToList();
        var sampleSize = theoryAttribute.GetNamedArgument<int>(nameof(MatrixTheoryAttribute.FastCases));
        var sample = Enumerable.Range(0, sampleSize).Select(position => position * cases.Count / sampleSize).ToHashSet();
        foreach (var (index, testCase) in cases.Index())
        {
            // A class can be in another tier as a whole.
            if (!sample.Contains(index))
                testCase.Traits.TryAdd("Tier", ["Exhaustive"]);
        }

        return cases;
    }
}
