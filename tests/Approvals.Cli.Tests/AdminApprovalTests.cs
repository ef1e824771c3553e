using System.Net;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests;

public sealed class AdminApprovalTests
{
    private const string Key = """{"key":"ak_secret","prefix":"ak_s","name":"ci","roles":["requester"],"groups":[]}""";
    private const string Decision = $"GET /api/approvals/{FakeService.Id}/decision";

    private static readonly string[] Create = ["key", "create", "ci", "--role", "requester", "--expires", "90d"];

    private readonly FakeService service = new FakeService()
        .On(
            "POST /api/keys", $$"""{"status":403,"code":"approval-required","approval":{{FakeService.Approval()}}}""",
            HttpStatusCode.Forbidden, "application/problem+json")
        .On("POST /api/keys", Key, HttpStatusCode.Created);

    [Fact]
    public async Task Without_wait_the_command_prints_the_link_and_exits_with_13()
    {
        var run = await Run.Async(service, Create);

        run.Exit.ShouldBe(13);
        run.Output.ShouldBeEmpty();
        run.Error.ShouldContain($"http://service/approvals/{FakeService.Id}");
        run.Error.ShouldContain($"approvals apply {FakeService.Id}");
    }

    [Fact]
    public async Task With_wait_the_same_call_is_repeated_after_the_approval()
    {
        var run = await Run.Async(service.On(Decision, FakeService.Approval("approved")), [.. Create, "--wait"]);

        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("ak_secret");
        service.Calls[^1].ShouldBe(service.Calls[0]);
    }

    [Fact]
    public async Task Rejected_change_is_not_repeated()
    {
        var run = await Run.Async(service.On(Decision, FakeService.Approval("rejected")), [.. Create, "--wait"]);

        run.Exit.ShouldBe(10);
        service.Calls.Count(call => call.Line == "POST /api/keys").ShouldBe(1);
    }

    [Fact]
    public async Task Apply_prints_the_new_key()
    {
        service.On($"POST /api/approvals/{FakeService.Id}/apply", $$"""{"key":{{Key}}}""");

        var run = await Run.Async(service, "apply", FakeService.Id);

        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("ak_secret");
    }
}
