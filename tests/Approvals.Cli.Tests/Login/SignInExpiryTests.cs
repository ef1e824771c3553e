using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Login;

public sealed class SignInExpiryTests
{
    private const string Preview = "POST /api/approvals/preview";
    private const string Create = "POST /api/approvals";
    private const string Expiry = "\"2027-01-01T08:00:00Z\"";

    [Theory]
    [InlineData("run -- /bin/true")]
    [InlineData("run --wait-for 9h -- /bin/true")]
    [InlineData("request --title Deploy --wait")]
    public async Task Hold_that_outlasts_the_sign_in_is_refused_before_anyone_is_asked(string line)
    {
        var service = Server(Expiry, "rejected", "pending");

        var run = await RunAsync(service, line);

        run.Exit.ShouldBe(1, run.Error);
        run.Error.ShouldContain("Your sign-in expires at 2027-01-01 08:00:00Z. Holidays");
        ((long?)JsonNode.Parse(service.Calls.First(call => call.Line == Preview).Body)!["waitsForMs"]).ShouldBe(8 * 3_600_000);
        service.Calls.ShouldNotContain(call => call.Line == Create);
    }

    [Theory]
    [InlineData("--wait", Expiry, "pending", "pending")]
    [InlineData("--wait", Expiry, "rejected", "rejected")]
    [InlineData("--wait", "null", "rejected", "pending")]
    [InlineData("--wait-for 7h", Expiry, "rejected", "pending")]
    [InlineData("--not-before 12h", Expiry, "rejected", "pending")]
    public async Task Other_requests_are_created_unchanged(string options, string expiry, string limited, string unlimited)
    {
        var service = Server(expiry, limited, unlimited);

        await RunAsync(service, $"request --title Deploy {options}");

        service.Calls.Single(call => call.Line == Create).Body.ShouldNotContain("waitsForMs");
    }

    [Fact]
    public async Task Hotfix_during_a_long_freeze_is_created_with_a_warning()
    {
        var service = Server(Expiry, "rejected", "pending", hold: """{"kind":"freeze","reason":"Holidays","ready":false}""");

        var run = await RunAsync(service, "request --title Hotfix --wait");

        run.Error.ShouldContain("Warning: Your sign-in expires at 2027-01-01 08:00:00Z, before the freeze ends.");
        service.Calls.Single(call => call.Line == Create).Body.ShouldNotContain("waitsForMs");
    }

    private static FakeService Server(string expiry, string limited, string unlimited, string hold = "null") => new FakeService()
        .On("GET /api/me", $$"""{"principal":"user:ann","roles":[],"groups":[],"signInExpiresAt":{{expiry}}}""")
        .On(Preview, $$"""{"status":"{{limited}}","reason":"Holidays","stages":[]}""")
        .On(Preview, $$"""{"status":"{{unlimited}}","hold":{{hold}},"stages":[]}""")
        .On(Create, FakeService.Approval("rejected"));

    private static Task<Run> RunAsync(FakeService service, string line) =>
        Run.WithTimeAsync(service, new Midnight(), ["--token", "pt_ann", .. line.Split(' ')]);

    private sealed class Midnight : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);
    }
}
