using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

public sealed class SampleClaimsTests
{
    private static readonly string[] Request = ["request", "--title", "Deploy", "--policy", "deploy", "--sample-claims"];

    [Fact]
    public async Task Dry_run_sends_the_claims_outside_the_body()
    {
        var service = new FakeService().On("POST /api/approvals/preview", """{"status":"pending","stages":[]}""");

        var run = await Run.Async(service, [.. Request, "{\n  \"ref\": \"a#b\"\n}", "--dry-run"]);

        run.Exit.ShouldBe(0, run.Error);
        var call = service.Calls.ShouldHaveSingleItem();
        Uri.UnescapeDataString(call.Line).ShouldBe("""POST /api/approvals/preview?sampleClaims={"ref":"a#b"}""");
        call.Body.ShouldNotBeNull().ShouldNotContain("a#b");
    }

    [Theory]
    [InlineData("{}", "--wait", "requires --dry-run")]
    [InlineData("[]", "--dry-run", "must be a JSON object")]
    [InlineData("ref=main", "--dry-run", "is not valid JSON")]
    [InlineData("""{"ref":"a","ref":"b"}""", "--dry-run", "is not valid JSON")]
    public async Task Mistake_is_a_usage_error_and_sends_nothing(string claims, string option, string error)
    {
        var service = new FakeService();

        var run = await Run.Async(service, [.. Request, claims, option]);

        run.Exit.ShouldBe(2);
        run.Error.ShouldContain(error);
        service.Calls.ShouldBeEmpty();
    }
}
