using System.Net;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

/// <summary>The options that say what a deployment ships. The tests run outside any checkout.</summary>
public sealed class SourceOptionTests
{
    private const string Create = "POST /api/approvals";

    [Theory]
    [InlineData("--rollback", "--rollback requires --service or --concurrency")]
    [InlineData("--path billing", "--path requires --service or --concurrency")]
    [InlineData("--revision v1", "--revision requires --service or --concurrency")]
    [InlineData("--concurrency shop --path billing", "Git cannot find the path 'billing'")]
    [InlineData("--concurrency shop --revision v1", "Git cannot find the revision 'v1'")]
    public async Task Option_that_can_have_no_effect_is_refused(string options, string error)
    {
        var service = new FakeService();

        var run = await Run.Async(service, ["request", "--title", "Deploy", .. options.Split(' ')]);

        run.Exit.ShouldBe(ExitCodes.Usage);
        run.Error.ShouldContain(error);
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Rollback_is_left_out_if_the_server_does_not_know_it()
    {
        const string Refusal = """{"status":400,"code":"invalid-request","errors":{"rollback":["Unknown field."]}}""";
        var service = new FakeService()
            .On(Create, Refusal, HttpStatusCode.BadRequest, "application/problem+json")
            .On(Create, FakeService.Approval());

        var run = await Run.Async(service, "request", "--title", "Deploy", "--concurrency", "shop", "--rollback");

        run.Exit.ShouldBe(0, run.Error);
        service.Calls.Select(call => call.Body.Contains("\"rollback\":true", StringComparison.Ordinal)).ShouldBe([true, false]);
    }
}
