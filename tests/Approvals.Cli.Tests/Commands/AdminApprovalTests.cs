using System.Net;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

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

    [Theory]
    [InlineData(false, 13)]
    [InlineData(true, 0)]
    public async Task Command_says_that_the_server_applies_a_change_and_does_not_guess_what_it_removed(bool waits, int exit)
    {
        const string Edit = "PATCH /api/people/ann";
        var refusal = $$"""{"status":403,"code":"approval-required","appliesItself":true,"approval":{{FakeService.Approval()}}}""";
        service.On(Edit, refusal, HttpStatusCode.Forbidden, "application/problem+json")
            .On(Edit, """{"roles":["approver"]}""")
            .On(Decision, FakeService.Approval("approved"));
        string[] edit = ["person", "edit", "ann", "--role", "approver"];

        var run = await Run.Async(service, waits ? [.. edit, "--wait"] : edit);

        run.Exit.ShouldBe(exit, run.Error);
        run.Error.ShouldContain("The server applies it as soon as it is approved");
        run.Error.ShouldNotContain("approvals apply");
        run.Error.ShouldNotContain("Removed");
    }

    [Theory]
    [InlineData("add", "PUT", "now includes")]
    [InlineData("remove", "DELETE", "no longer includes")]
    public async Task Membership_change_is_confirmed_as_a_success(string command, string method, string result)
    {
        service.On($"{method} /api/groups/group%3Adba/members/user%3Aann", """{"name":"group:dba","memberCount":2}""");

        (await Run.Async(service, "group", command, "dba", "ann")).Error.ShouldBe($"Done: group:dba {result} ann. Members: 2.\n");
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
