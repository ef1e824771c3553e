using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Output;

/// <summary>What <c>show</c> says about a request that approves on timeout.</summary>
public sealed class ForecastTests
{
    private const string Show = $"GET /api/approvals/{FakeService.Id}";
    private const string Content = """{"warnings":[],"values":[],"artifacts":[]""";
    private const string NoPromise = "then approved only if its approvers could have objected";

    private static readonly string Pending = FakeService.Approval()
        .Replace("\"deadline\":", "\"timeoutAction\":\"approve\",\"collectedAt\":null,\"deadline\":", StringComparison.Ordinal);

    [Fact]
    public async Task Show_announces_the_rejection_of_a_request_for_a_renamed_group()
    {
        const string Forecast =
            "rejected, because too few approvers are able to vote near the deadline (1 missing from group:ops)";
        var service = new FakeService().On(Show, Pending).On(Show + "/content", $$"""{{Content}},"atDeadline":"{{Forecast}}"}""");

        (await ShowAsync(service)).ShouldContain("then " + Forecast);
    }

    [Fact]
    public async Task Show_promises_no_outcome_if_the_server_has_no_forecast() =>
        (await ShowAsync(new FakeService().On(Show, Pending).On(Show + "/content", Content + "}"))).ShouldContain(NoPromise);

    [Fact]
    public async Task Approval_by_votes_after_silence_names_both() =>
        (await ShowAsync(new FakeService().On(Show, FakeService.Approval("approved", "timeout"))))
            .ShouldContain("Approved by ann after an earlier stage passed by timeout");

    private static async Task<string> ShowAsync(FakeService service)
    {
        var run = await Run.Async(service, "show", FakeService.Id);
        run.Exit.ShouldBe(0, run.Error);
        return string.Join(' ', run.Output.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }
}
