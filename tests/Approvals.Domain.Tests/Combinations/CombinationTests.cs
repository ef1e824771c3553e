using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Domain.Tests.Combinations;

/// <summary>
/// Checks the invariants on generated histories that combine features. See "The model test" in docs/contribute/testing.md.
/// </summary>
[Trait("Tier", "CI")]
public sealed class CombinationTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData(false, false, 600)]
    [InlineData(true, false, 600)]
    [InlineData(true, true, 200)]
    public void Invariants_hold_for_every_combination_of_features(bool hasHolds, bool hasEnvironments, int rounds)
    {
        var coverage = new Coverage(hasHolds, hasEnvironments);
        Rounds.Each(Rounds.Of(rounds), seed =>
        {
            var history = History.Generate(seed, hasHolds, hasEnvironments: hasEnvironments);
            if (history.Violation is not null)
                Assert.Fail(history.Shrink().ToString());
            coverage.Add(history.World);
        });

        output.WriteLine(coverage.ToString());
        coverage.Missing.ShouldBeEmpty("No request used these features. Adjust the weights in Operations or RandomPolicies.");
    }
}
