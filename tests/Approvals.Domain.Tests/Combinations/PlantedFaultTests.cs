using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations;

/// <summary>Shows that the generated histories and the invariants can find bugs in holds and starts.</summary>
[Trait("Tier", "CI")]
public sealed class PlantedFaultTests
{
    [Theory]
    [InlineData(PlantedFault.DecisionIgnoresFreezes, "approved during a freeze")]
    [InlineData(PlantedFault.DecisionIgnoresFreezes, "redeemed during a freeze")]
    [InlineData(PlantedFault.StartIgnoresFreezes, "started during a freeze")]
    [InlineData(PlantedFault.StartIgnoresRevocation, "started without a valid approval")]
    [InlineData(PlantedFault.StartIgnoresOtherRuns, "Several runs started")]
    [InlineData(PlantedFault.StartIgnoresNewerRuns, "started after a newer")]
    [InlineData(PlantedFault.StartIgnoresRunInProgress, "while another run held")]
    [InlineData(PlantedFault.ReplayIgnoresNewerRuns, "started after a newer")]
    [InlineData(PlantedFault.RetryRecordsNoEvent, "starts instead of")]
    [InlineData(PlantedFault.ResultFreesNothing, "holds its group")]
    [InlineData(PlantedFault.StartTimeIsDropped, "approved before its start time")]
    [InlineData(PlantedFault.ExemptionReachesEveryRequest, "approved during a freeze")]
    [InlineData(PlantedFault.LiftWakesNothing, "was not released")]
    [InlineData(PlantedFault.ReleaseIsCommittedTwice, "released twice")]
    [InlineData(PlantedFault.SupersedingIgnoresSource, "replaced by an older commit")]
    [InlineData(PlantedFault.SupersedingIgnoresSource, "rollback was cancelled")]
    [InlineData(PlantedFault.StartIgnoresNewerBuilds, "old build replaced a newer one")]
    public void Invariants_find_each_planted_fault(PlantedFault fault, string expected)
    {
        var violations = Enumerable.Range(0, 500).Select(seed => History.Generate(seed, hasHolds: true, fault).Violation);

        violations.OfType<string>().Any(violation => violation.Contains(expected, StringComparison.Ordinal)).ShouldBeTrue();
    }

    [Theory]
    [InlineData(PlantedFault.GroupDependsOnPolicy, "while another run held")]
    [InlineData(PlantedFault.GroupDependsOnPolicy, "started after a newer")]
    [InlineData(PlantedFault.GroupDependsOnRequester, "while another run held")]
    [InlineData(PlantedFault.GroupDependsOnRequester, "started after a newer")]
    [InlineData(PlantedFault.ServiceKeepsSuffix, "while another run held")]
    [InlineData(PlantedFault.StartIgnoresEnvironmentFreezes, "started during a freeze")]
    [InlineData(PlantedFault.StartIgnoresServiceFreezes, "started during a freeze")]
    public void Invariants_find_each_planted_fault_in_environments(PlantedFault fault, string expected)
    {
        var histories = Enumerable.Range(0, 500).Select(seed => History.Generate(seed, hasHolds: true, fault, hasEnvironments: true));

        histories.Any(history => history.Violation?.Contains(expected, StringComparison.Ordinal) == true).ShouldBeTrue();
    }
}
