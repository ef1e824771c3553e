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
        var fast = Sample(cases, theoryAttribute.GetNamedArgument<int>(nameof(MatrixTheoryAttribute.FastCases)));
        var ci = Sample(cases, theoryAttribute.GetNamedArgument<int>(nameof(MatrixTheoryAttribute.CiCases)));
        foreach (var testCase in cases.Except(fast))
        {
            // The class can have a tier too. The later of the two applies.
            testCase.Traits.TryAdd("Tier", []);
            testCase.Traits["Tier"].Add(ci.Contains(testCase) ? "CI" : "Release");
        }

        return cases;
    }

    private static HashSet<IXunitTestCase> Sample(List<IXunitTestCase> cases, int size)
    {
        if (size >= cases.Count)
            return [.. cases];
        return [.. Enumerable.Range(0, size).Select(position => cases[position * cases.Count / size])];
    }
}
