using Approvals.Host.Health;
using Approvals.Host.Tests.Operations;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Health;

/// <summary>Runs alone, because a server exports the metrics of every server in its process.</summary>
[Collection(TelemetryCollection.Name)]
[Trait("Tier", "Release")]
public sealed class CheckScenarioTests(ITestOutputHelper output)
{
    public static TheoryData<string> Codes => [.. ServerChecks.All.Select(check => check.Code)];

    [Theory]
    [MemberData(nameof(Codes))]
    public async Task Doctor_the_page_and_the_metric_pass_only_while_the_real_thing_works(string code)
    {
        await using var server = new CheckedSite(ServerChecks.All.Single(check => check.Code == code), output);

        await CheckScenarios.ByCode[code](server);

        server.HasPassed.ShouldBeTrue("the scenario must show that the check can pass");
        server.HasFoundProblem.ShouldBeTrue("the scenario must break what the check names");
    }
}
