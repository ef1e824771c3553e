using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

[Trait("Tier", "Release")]
public sealed class VotingDeadlineTests(RealService service) : IClassFixture<RealService>
{
    private const string Rejects = "before the start time. The request is rejected if it still needs votes then. ";

    private static readonly string Requester = Tokens.Create("bob", ["requester"], []);

    [Theory]
    [InlineData("")]
    [InlineData("--timeout 4d")]
    [InlineData("--wait --wait-for 1s")]
    public async Task Request_says_when_voting_closes_if_that_is_before_the_start_time(string options)
    {
        var run = await RequestAsync(options);

        run.Error.ShouldMatch(@"Voting closes on \d{4}-\d\d-\d\d \d\d:\d\d");
        run.Error.ShouldContain(Rejects + "To allow more time, set --timeout.");
    }

    [Theory]
    [InlineData("--timeout 6d")]
    [InlineData("--timeout never")]
    public async Task Voting_that_lasts_until_the_start_time_gets_no_warning(string options)
    {
        var run = await RequestAsync(options);

        run.Exit.ShouldBe(0, run.Error);
        run.Error.ShouldNotContain("Voting closes");
    }

    [Theory]
    [InlineData("""{"title":"Migrate","approvers":["user:ann"],"timeoutAction":"escalate","escalation":[{"to":["user:eve"]}]}""")]
    [InlineData("""{"title":"Migrate","stages":[{"rules":[{"from":["user:ann"]}]},{"rules":[{"from":["user:eve"]}]}]}""")]
    public async Task Deadline_that_can_move_is_not_called_final(string request)
    {
        var run = await RequestAsync("--file -", request);

        run.Error.ShouldContain("before the start time, unless an escalation or a later stage sets a new deadline.");
    }

    private Task<Run> RequestAsync(string options, string input = "")
    {
        var more = options.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return Run.Async(service, Requester, ["request", "--title", "Migrate", "--not-before", "5d", "--valid-for", "1h", .. more], input);
    }
}
