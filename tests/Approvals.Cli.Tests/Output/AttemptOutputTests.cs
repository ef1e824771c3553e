using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Output;

public sealed class AttemptOutputTests
{
    private const string Get = $"GET /api/approvals/{FakeService.Id}";

    [Theory]
    [InlineData(0, "no start has been reported", false)]
    [InlineData(1, "yes, and it can start again", false)]
    [InlineData(4, "yes, and it can start again", true)]
    public async Task Show_reports_a_start_without_a_claim_and_counts_repeated_attempts(int attempts, string started, bool isCounted)
    {
        var approval = FakeService.Approval("approved")[..^1] + $$""","collectedAt":null,"attempts":{{attempts}}}""";
        var service = new FakeService().On(Get, approval).On(Get + "/content", """{"warnings":[],"values":[],"artifacts":[]}""");

        var run = await Run.Async(service, "show", FakeService.Id);

        run.Output.ShouldMatch($"Started +{started}\n");
        if (isCounted)
            run.Output.ShouldMatch($"Attempts +{attempts}\n");
        else
            run.Output.ShouldNotContain("Attempts");
    }
}
