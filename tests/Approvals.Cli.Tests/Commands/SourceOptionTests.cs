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
    public async Task Refused_rollback_is_not_sent_as_a_deployment()
    {
        const string Refusal = """{"status":400,"code":"invalid-request","errors":{"rollback":["Unknown field."]}}""";
        var service = new FakeService()
            .On(Create, Refusal, HttpStatusCode.BadRequest, "application/problem+json")
            .On(Create, FakeService.Approval());

        var run = await Run.Async(service, "request", "--title", "Deploy", "--concurrency", "shop", "--rollback");

        run.Exit.ShouldBe(ExitCodes.Error, run.Error);
        service.Calls.ShouldHaveSingleItem().Body.ShouldContain("\"rollback\":true");
    }
}
