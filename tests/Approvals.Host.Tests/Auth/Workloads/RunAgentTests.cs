using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using static Approvals.Host.Tests.Auth.Workloads.Pipeline;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>Two runs that make the same MCP or hook call never share a request.</summary>
[Collection(WithSqlitePipeline.Name)]
public sealed class RunAgentTests(SqlitePipeline pipeline)
{
    private Service Service => pipeline.Service;

    [Theory]
    [InlineData("get_approval")]
    [InlineData("wait_for_approval")]
    [InlineData("cancel_approval")]
    public async Task Tool_does_not_find_the_request_of_another_run(string tool)
    {
        var approval = await Service.CreateAsync(pipeline.NewRun(), new { title = "Hidden deployment" });

        var answer = await CallToolAsync(pipeline.NewRun(), tool, new { id = approval.Id });

        answer.ShouldContain("\"isError\":true");
        answer.ShouldNotContain("Hidden deployment");
        (await approval.Get(Root)).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Same_tool_call_creates_one_request_for_each_run()
    {
        User[] runs = [pipeline.NewRun(), pipeline.NewRun()];

        foreach (var run in runs.Concat(runs))
            await CallToolAsync(run, "request_approval", new { title = "Restart the shop", idempotencyKey = "restart" });

        (await PendingOfAsync(runs[0])).ShouldHaveSingleItem().ShouldNotBe((await PendingOfAsync(runs[1])).ShouldHaveSingleItem());
    }

    [Fact]
    public async Task Same_hook_call_of_two_runs_needs_two_decisions()
    {
        User[] runs = [pipeline.NewRun(), pipeline.NewRun()];
        var call = new { session_id = "s1", hook_event_name = "PreToolUse", tool_name = "Bash", tool_input = new { command = "make" } };
        var answers = runs.Select(run => Service.PostAsync(run, "/api/hooks/claude-code", call)).ToList();
        foreach (var run in runs)
            await Eventually.Async(async () => (await PendingOfAsync(run)).Count == 1);

        (await (await PendingOfAsync(runs[0]))[0].Approve(Ann)).Expect(200);
        (await (await PendingOfAsync(runs[1]))[0].Reject(Ann)).Expect(200);

        (await answers[0]).Text.ShouldContain("\"allow\"");
        (await answers[1]).Text.ShouldContain("\"deny\"");
    }

    private async Task<string> CallToolAsync(User user, string name, object arguments)
    {
        var call = new { jsonrpc = "2.0", id = 1, method = "tools/call", @params = new { name, arguments } };
        return (await Service.SendAsync(user, HttpMethod.Post, "/mcp", call, ("Accept", "application/json, text/event-stream")))
            .Expect(200).Text;
    }

    private async Task<List<Approval>> PendingOfAsync(User user) =>
    [
        .. (await Service.GetAsync(user, "/api/approvals/pending")).Expect(200).Json.GetProperty("items").EnumerateArray()
            .Select(item => new Approval(Service, item.GetProperty("id").GetString()!)),
    ];
}
