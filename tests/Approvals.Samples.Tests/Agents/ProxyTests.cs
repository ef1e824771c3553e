using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using ModelContextProtocol;
using ModelContextProtocol.Client;
using ModelContextProtocol.Extensions.Tasks;
using ModelContextProtocol.Protocol;

namespace Approvals.Samples.Tests.Agents;

/// <summary>The proxy in front of the reference server of the MCP project, which has every feature of the protocol.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class ProxyTests(LiveService service, SharedAgents agents) : IClassFixture<SharedAgents>
{
    private static readonly string Server = Path.Combine(LiveService.Root, "tests/npm/node_modules/@modelcontextprotocol/server-everything/dist/index.js");

    [Fact]
    public async Task Everything_but_the_required_tools_is_passed_on()
    {
        File.Exists(Server).ShouldBeTrue("run 'npm ci' in tests/npm first; ./test does");
        await using var direct = await McpClients.ConnectAsync(new StdioClientTransport(new StdioClientTransportOptions { Command = "node", Arguments = [Server, "stdio"] }));
        var agent = await ConnectAsync();
        agent.ServerInfo!.Name.ShouldBe(direct.ServerInfo!.Name);
        (await agent.ListToolsAsync()).Where(tool => tool.Name != "echo").Select(tool => (tool.Name, tool.Description, tool.JsonSchema.GetRawText()))
            .ShouldBe((await direct.ListToolsAsync()).Where(tool => tool.Name != "echo").Select(tool => (tool.Name, tool.Description, tool.JsonSchema.GetRawText())), ignoreOrder: true);
        (await agent.ListPromptsAsync()).Count.ShouldBe((await direct.ListPromptsAsync()).Count);
        (await agent.ListResourcesAsync()).Count.ShouldBe((await direct.ListResourcesAsync()).Count);
        Text(await agent.CallToolAsync("get-sum", Arguments(("a", 4700), ("b", 11)))).ShouldContain("4711");
        Text(await agent.CallToolAsync("get-env")).ShouldNotContain(LiveService.ApiKey, customMessage: "the other server could ask in our name");
    }

    [Fact]
    public async Task Required_tool_runs_after_its_approval()
    {
        var agent = await ConnectAsync();
        var call = agent.CallToolAsync("echo", Arguments(("message", "approved words"))).AsTask();
        var asked = await service.FindAsync("Run echo: approved words");
        asked.GetProperty("context").GetProperty("toolCall").GetRawText().ShouldBe("""{"name":"echo","arguments":{"message":"approved words"}}""");
        call.IsCompleted.ShouldBeFalse();
        await service.ApproveAsync("Run echo: approved words");
        var result = await call;
        result.IsError.ShouldNotBe(true);
        Text(result).ShouldBe("Echo: approved words\nThe approvers commented: fine");
    }

    [Fact]
    public async Task Rejected_call_is_an_error_with_the_reason()
    {
        var agent = await ConnectAsync();
        var call = agent.CallToolAsync("echo", Arguments(("message", "words"))).AsTask();
        await service.RejectAsync("Run echo: words", "these words are not ours");
        var result = await call;
        result.IsError.ShouldBe(true);
        Text(result).ShouldContain("these words are not ours");
        Text(result).ShouldNotContain("Echo:");
    }

    [Fact]
    public async Task Answer_to_what_a_required_tool_asks_back_needs_an_approval_too()
    {
        var options = new McpClientOptions
        {
            Handlers = new McpClientHandlers
            {
                ElicitationHandler = (_, _) => ValueTask.FromResult(new ElicitResult
                {
                    Action = "accept",
                    Content = new Dictionary<string, JsonElement>(StringComparer.Ordinal) { ["name"] = JsonSerializer.SerializeToElement("Mallory") },
                }),
            },
        };
        await using var agent = await McpClients.ConnectAsync(
            Tool.Transport(service, "--proxy", $"node \"{Server}\" stdio", "--require", "trigger-elicitation-request", "--approver", "group:ops"), options);
        var call = agent.CallToolAsync("trigger-elicitation-request").AsTask();
        await service.ApproveAsync("Run trigger-elicitation-request");
        var asked = (await service.FindAsync("Respond to an input request from a running tool")).GetProperty("context").GetRawText();
        asked.ShouldContain("Please provide inputs for the following fields:");
        asked.ShouldContain("Mallory");
        call.IsCompleted.ShouldBeFalse();
        await service.ApproveAsync("Respond to an input request from a running tool");
        Text(await call).ShouldContain("Mallory");
    }

    [Fact]
    public async Task Agent_goes_on_with_other_work_while_people_decide_and_is_told()
    {
        var calls = """[{"name":"echo","arguments":{"message":"in a task"},"meanwhile":{"name":"get-sum","arguments":{"a":4700,"b":11}}}]""";
        await using var agent = Start(calls);
        await Eventually.Async(() => agent.Output.Contains("4711", StringComparison.Ordinal), TimeSpan.FromSeconds(60), "the agent does no other work");
        await service.ApproveAsync("Run echo: in a task");
        (await agent.ExitAsync()).ShouldBe(0, agent.Output);
        agent.Output.ShouldContain("told: completed");
        agent.Output.ShouldContain("Echo: in a task");
    }

    [Fact]
    public async Task Client_of_the_newest_revision_gets_a_task_while_people_decide()
    {
        // The service itself, because it speaks that revision.
        await using var agent = await McpClients.ConnectAsync(
            Tool.Transport(service, LiveService.ApiKey, ["--proxy", service.Url + "/mcp", "--require", "get_approval", "--approver", "group:ops", "--wait", "0s"]));
        agent.NegotiatedProtocolVersion.ShouldBe("2026-07-28");
        var asked = await agent.CallToolAsync("request_approval", Arguments(("title", "Behind the proxy")));
        var id = asked.StructuredContent!.Value.GetProperty("id");
        var call = agent.CallToolWithPollingAsync(new CallToolRequestParams { Name = "get_approval", Arguments = new Dictionary<string, JsonElement>(StringComparer.Ordinal) { ["id"] = id } }).AsTask();
        await service.ApproveAsync($"Run get_approval: {id}");
        (await call).StructuredContent!.Value.GetProperty("title").GetString().ShouldBe("Behind the proxy");
    }

    [Fact]
    public async Task Killed_proxy_finds_its_question_again()
    {
        await using (var agent = Start("""[{"name":"echo","arguments":{"message":"once","approvalReason":"It is the first time."}}]"""))
        {
            await service.FindAsync("Run echo: once");
            // Before the agent, because a proxy whose client ends withdraws what it has asked.
            Process.GetProcessById(int.Parse(agent.Output.Split("proxy ")[1].Split('\n')[0], CultureInfo.InvariantCulture)).Kill();
        }

        var asked = await service.ApproveAsync("Run echo: once");
        asked.GetProperty("description").GetString().ShouldNotBeNull().ShouldContain("It is the first time");
        await using var next = Start("""[{"name":"echo","arguments":{"message":"once","approvalReason":"I was interrupted."}}]""");
        (await next.ExitAsync()).ShouldBe(0, next.Output);
        next.Output.ShouldContain("Echo: once");
        (await service.PendingAsync("Run echo: once")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Agent_gets_what_people_filled_in()
    {
        await using var agent = await McpClients.ConnectAsync(Tool.Transport(
            service, "--proxy", $"node \"{Server}\" stdio", "--require", "echo", "--approver", "group:ops", "--inputs", """[{"name":"ticket","required":true}]"""));
        var call = agent.CallToolAsync("echo", Arguments(("message", "with a ticket"))).AsTask();
        var asked = await service.FindAsync("Run echo: with a ticket");
        await service.DecideAsync(asked.GetProperty("id").GetString()!, inputs: new { ticket = "CHG-17" });
        Text(await call).ShouldBe("""
            Echo: with a ticket
            The approvers provided these inputs: {"ticket":"CHG-17"}
            """.ReplaceLineEndings("\n"));
    }

    [Fact]
    public async Task Call_that_is_larger_than_a_request_runs_as_it_was_approved()
    {
        var message = string.Concat(Enumerable.Repeat("Grüße! ", 60_000));
        var agent = await ConnectAsync();
        var call = agent.CallToolAsync("echo", Arguments(("message", message))).AsTask();
        var shown = (await service.ApproveAsync("Run echo")).GetProperty("context").GetProperty("toolCall").GetProperty("arguments").GetProperty("message");
        shown.GetProperty("sha256").GetString().ShouldBe(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(message))));
        Text(await call).ShouldStartWith("Echo: " + message);
    }

    [Fact]
    public async Task Call_waits_as_long_as_the_option_says()
    {
        await using var agent = await McpClients.ConnectAsync(Tool.Transport(service, "--proxy", $"node \"{Server}\" stdio", "--require", "echo", "--approver", "group:ops", "--wait", "0s"));
        Text(await agent.CallToolAsync("echo", Arguments(("message", "at once")))).ShouldContain("the request is still pending");
    }

    [Fact]
    public async Task Server_behind_an_address_is_asked_with_its_own_token()
    {
        var port = Ports.Free();
        await using var remote = Sample.Start(service, "node", [Path.Combine(LiveService.Root, "tests/npm/remote.mjs"), $"{port}", "token-of-the-other"]);
        await remote.ListeningAsync();
        string[] options = ["--proxy", $"http://127.0.0.1:{port}/mcp", "--require", "echo", "--approver", "group:ops"];
        await using var agent = await McpClients.ConnectAsync(Tool.Transport(service, "token-of-the-other", options));
        var call = agent.CallToolAsync("echo", Arguments(("message", "far away"))).AsTask();
        Text(await agent.CallToolAsync("get-sum", Arguments(("a", 4700), ("b", 11)))).ShouldContain("4711", customMessage: "one call holds up the other");
        await service.ApproveAsync("Run echo: far away");
        Text(await call).ShouldStartWith("Echo: far away");
        (await Should.ThrowAsync<McpException>(() => McpClients.ConnectAsync(Tool.Transport(service, null, options)))).Message.ShouldContain("APPROVALS_PROXY_TOKEN");
    }

    /// <summary>An agent with the TypeScript SDK. The id of the proxy's process stands in its output.</summary>
    private Sample Start(string calls) => Sample.Start(
        service, "node",
        [Path.Combine(LiveService.Root, "tests/npm/calls.mjs"), calls, "sh", "-c", "echo \"proxy $$\" >&2; exec \"$@\"", "sh", TestedPrograms.Cli, "mcp", "--proxy", $"node \"{Server}\" stdio", "--require", "echo", "--approver", "group:ops"]);

    private Task<McpClient> ConnectAsync() => agents.GetAsync(
        "proxy", () => McpClients.ConnectAsync(Tool.Transport(service, "--proxy", $"node \"{Server}\" stdio", "--require", "ec*o", "--approver", "group:ops")));

    private static string Text(CallToolResult result) => string.Join('\n', result.Content.OfType<TextContentBlock>().Select(block => block.Text));

    private static Dictionary<string, object?> Arguments(params (string Name, object? Value)[] arguments) => arguments.ToDictionary(argument => argument.Name, argument => argument.Value, StringComparer.Ordinal);
}
