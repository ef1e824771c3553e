using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using ModelContextProtocol;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;

namespace Approvals.Samples.Tests.Agents;

/// <summary>An agent with the official MCP client, over both transports, and the real service.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class AgentTests(LiveService service, SharedAgents agents) : IClassFixture<SharedAgents>
{
    private static readonly Dictionary<string, object?> Transfer = new(StringComparer.Ordinal)
    {
        ["name"] = "transfer",
        ["arguments"] = new Dictionary<string, object?>(StringComparer.Ordinal) { ["to"] = "DE89", ["amount"] = 120.50, ["note"] = "Grüße" },
    };

    public static TheoryData<string> Transports => ["stdio", "http"];

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Agent_asks_waits_and_gets_the_decision(string transport)
    {
        var agent = await ConnectAsync(transport);
        var title = $"Send the newsletter over {transport}";
        var asked = await CallAsync(agent, "request_approval", ("title", title), ("approvers", new[] { "group:ops" }), ("context", new { readers = 12 }));
        asked.GetProperty("status").GetString().ShouldBe("pending");
        asked.GetProperty("mayProceed").GetBoolean().ShouldBeFalse();
        asked.GetProperty("contextHash").GetString().ShouldStartWith("sha256:");
        asked.GetProperty("url").GetString().ShouldBe($"{service.Url}/approvals/{asked.GetProperty("id").GetString()}");

        var progress = new ReportedProgress();
        var waiting = agent.CallToolAsync("wait_for_approval", Arguments(("id", asked.GetProperty("id").GetString())), progress).AsTask();
        var line = (await progress.First).Message.ShouldNotBeNull();
        line.ShouldStartWith("Waiting for group:ops until ");
        line.ShouldEndWith($"Z: {asked.GetProperty("url").GetString()}");
        waiting.IsCompleted.ShouldBeFalse();
        await service.ApproveAsync(title);
        var decided = Structured(await waiting);
        decided.GetProperty("status").GetString().ShouldBe("approved");
        decided.GetProperty("mayProceed").GetBoolean().ShouldBeTrue();
        decided.GetProperty("votes")[0].GetProperty("comment").GetString().ShouldBe("fine");
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Rejection_says_why(string transport)
    {
        var agent = await ConnectAsync(transport);
        var title = $"Delete everything over {transport}";
        var id = (await CallAsync(agent, "request_approval", ("title", title), ("approvers", new[] { "group:ops" }))).GetProperty("id").GetString();
        await service.RejectAsync(title, "there is no backup");
        var decided = await CallAsync(agent, "wait_for_approval", ("id", id));
        decided.GetProperty("status").GetString().ShouldBe("rejected");
        decided.GetProperty("mayProceed").GetBoolean().ShouldBeFalse();
        decided.GetProperty("decision").GetProperty("reason").GetString().ShouldBe("there is no backup");
        decided.GetProperty("decision").GetProperty("byPeople").GetBoolean().ShouldBeTrue();
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Rejection_by_a_rule_is_told_from_one_by_people(string transport)
    {
        var agent = await ConnectAsync(transport);
        var id = (await CallAsync(agent, "request_approval", ("title", "Nobody has the time"), ("approvers", new[] { "group:ops" }), ("timeoutMs", 1))).GetProperty("id").GetString();
        var decided = await CallAsync(agent, "wait_for_approval", ("id", id));
        decided.GetProperty("decision").GetProperty("cause").GetString().ShouldBe("timeout");
        decided.GetProperty("decision").GetProperty("byPeople").GetBoolean().ShouldBeFalse();
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Agent_gets_the_values_that_it_asked_people_for(string transport)
    {
        var agent = await ConnectAsync(transport);
        var input = new { name = "window", type = "choice", choices = new[] { "tonight", "weekend" }, required = true };
        var id = (await CallAsync(agent, "request_approval", ("title", "Restart the database"), ("approvers", new[] { "group:ops" }), ("inputs", new[] { input }))).GetProperty("id").GetString()!;
        await service.DecideAsync(id, inputs: new { window = "weekend" });
        var decided = await CallAsync(agent, "wait_for_approval", ("id", id));
        decided.GetProperty("mayProceed").GetBoolean().ShouldBeTrue();
        decided.GetProperty("decision").GetProperty("inputs").GetProperty("window").GetString().ShouldBe("weekend");
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task No_tool_and_no_argument_decides(string transport)
    {
        var agent = await ConnectAsync(transport);
        (await agent.ListToolsAsync()).Select(tool => tool.Name).ShouldBe(["request_approval", "get_approval", "wait_for_approval", "cancel_approval"], ignoreOrder: true);
        foreach (var argument in (string[])["autoApprove", "allowSelfApproval", "timeoutAction", "decision"])
        {
            var refused = await agent.CallToolAsync("request_approval", Arguments(("title", "Let me"), (argument, true)));
            refused.IsError.ShouldBe(true);
            Text(refused).ShouldContain($"no argument '{argument}'");
        }

        var calls = ((string[])["approve_approval", "approve", "override_approval"]).Select(name => Should.ThrowAsync<McpException>(async () => await agent.CallToolAsync(name)));
        await Task.WhenAll(calls);
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Tool_call_with_one_changed_byte_is_refused(string transport)
    {
        var agent = await ConnectAsync(transport);
        var title = $"Transfer over {transport}";
        var id = (await CallAsync(agent, "request_approval", ("title", title), ("approvers", new[] { "group:ops" }), ("toolCall", Transfer))).GetProperty("id").GetString();
        await service.ApproveAsync(title);

        // Another order and another notation of the same number are the same call in canonical form.
        var same = JsonElement.Parse("""{"arguments": {"note": "Gr\u00fc\u00dfe", "amount": 1205e-1, "to": "DE89"}, "name": "transfer"}""");
        (await CallAsync(agent, "wait_for_approval", ("id", id), ("toolCall", same))).GetProperty("mayProceed").GetBoolean().ShouldBeTrue();
        (await CallAsync(agent, "get_approval", ("id", id))).GetProperty("mayProceed").GetBoolean().ShouldBeFalse("the call was not checked");
        foreach (var tool in (string[])["get_approval", "wait_for_approval"])
        {
            var refused = await agent.CallToolAsync(tool, Arguments(("id", id), ("toolCall", JsonElement.Parse(same.GetRawText().Replace("DE89", "DE88", StringComparison.Ordinal)))));
            refused.IsError.ShouldBe(true);
            Text(refused).ShouldStartWith("tool-call-changed: ");
        }
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Wait_ends_after_its_time_and_the_request_can_be_cancelled(string transport)
    {
        var agent = await ConnectAsync(transport);
        var id = (await CallAsync(agent, "request_approval", ("title", "Nobody answers"), ("approvers", new[] { "group:ops" }))).GetProperty("id").GetString();
        (await CallAsync(agent, "wait_for_approval", ("id", id), ("waitSeconds", JsonElement.Parse("1.0")))).GetProperty("status").GetString().ShouldBe("pending");
        (await CallAsync(agent, "cancel_approval", ("id", id), ("reason", "not needed"))).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Error_says_what_to_do(string transport)
    {
        var agent = await ConnectAsync(transport);
        await FailAsync("request_approval", "requires the argument title");
        await FailAsync("request_approval", "approvers", ("title", "x"), ("approvers", new[] { "ops" }));
        await FailAsync("request_approval", "requireMinApprovers does not match", ("title", "x"), ("requireMinApprovers", "two"));
        await FailAsync("request_approval", "priority", ("title", "x"), ("priority", "urgent"));
        await FailAsync("get_approval", "not-found", ("id", Guid.Empty));

        async Task FailAsync(string tool, string text, params (string, object?)[] arguments)
        {
            var result = await agent.CallToolAsync(tool, Arguments(arguments));
            result.IsError.ShouldBe(true);
            Text(result).ShouldContain(text);
        }
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Results_fit_the_output_schema_that_another_client_checks(string transport)
    {
        var title = $"Ask from TypeScript over {transport}";
        string[] target = transport == "http" ? ["http", service.Url + "/mcp"] : ["stdio", TestedPrograms.Cli, "mcp"];
        await using var agent = Sample.Start(service, "node", [Path.Combine(LiveService.Root, "tests/npm/agent.mjs"), title, .. target]);
        await service.ApproveAsync(title);
        (await agent.ExitAsync()).ShouldBe(0, agent.Output);
        agent.Output.ShouldBe("approved\n");
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task Agent_that_is_killed_while_it_waits_finds_its_request_again_and_the_next_run_asks_anew(string transport)
    {
        var title = $"Pay invoice 17 over {transport}";
        var asked = await KillWhileWaitingAsync();
        (await KillWhileWaitingAsync()).ShouldBe(asked);
        await service.ApproveAsync(title);
        // Two processes ask for the same run at once.
        await using (Sample one = Start(), two = Start())
        {
            await Eventually.Async(() => (one.Output + two.Output).Contains("approved", StringComparison.Ordinal), TimeSpan.FromSeconds(60));
            await service.FindAsync(title);
            (one.Output + two.Output).Split('\n').Count(line => line == "approved").ShouldBe(1);
        }

        (await KillWhileWaitingAsync()).ShouldNotBe(asked);

        async Task<string?> KillWhileWaitingAsync()
        {
            await using var agent = Start();
            return (await service.FindAsync(title)).GetProperty("id").GetString();
        }

        Sample Start() => Sample.Start(
            service, "node", [Path.Combine(LiveService.Root, "tests/npm/agent.mjs"), title, .. transport == "http" ? ["http", service.Url + "/mcp"] : (string[])["stdio", TestedPrograms.Cli, "mcp"]],
            ("KEY", "pay-invoice-17-" + transport));
    }

    [Fact]
    public async Task Script_that_closes_the_pipe_gets_its_answers_and_nothing_else()
    {
        const string requests = """
            {"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"script","version":"1"}}}
            {"jsonrpc":"2.0","method":"notifications/initialized"}
            {"jsonrpc":"2.0","id":2,"method":"tools/list"}
            """;
        await using var run = Sample.Start(service, "sh", ["-c", "printf '%s\\n' \"$REQUESTS\" | \"$TOOL\" mcp"], ("REQUESTS", requests), ("TOOL", TestedPrograms.Cli));
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.TrimEnd().Split('\n').Select(line => JsonElement.Parse(line).GetProperty("id").GetInt32()).ShouldBe([1, 2], ignoreOrder: true);
    }

    [Fact]
    public async Task Http_endpoint_needs_a_token()
    {
        using var http = new HttpClient();
        using var answer = await http.PostAsync(new Uri(service.Url + "/mcp"), new StringContent("{}", System.Text.Encoding.UTF8, "application/json"));
        ((int)answer.StatusCode).ShouldBe(401);
    }

    private Task<McpClient> ConnectAsync(string transport) => agents.GetAsync(transport, () => McpClients.ConnectAsync(transport == "http"
        ? new HttpClientTransport(new HttpClientTransportOptions
        {
            Endpoint = new Uri(service.Url + "/mcp"),
            AdditionalHeaders = new Dictionary<string, string>(StringComparer.Ordinal) { ["Authorization"] = "Bearer " + LiveService.ApiKey },
        })
        : Tool.Transport(service)));

    private static async Task<JsonElement> CallAsync(McpClient agent, string tool, params (string Name, object? Value)[] arguments) =>
        Structured(await agent.CallToolAsync(tool, Arguments(arguments)));

    private static JsonElement Structured(CallToolResult result)
    {
        result.IsError.ShouldNotBe(true, Text(result));
        // Clients that do not know structured results read the same from the text.
        JsonElement.DeepEquals(JsonElement.Parse(Text(result)), result.StructuredContent!.Value).ShouldBeTrue();
        return result.StructuredContent.Value;
    }

    private static string Text(CallToolResult result) => result.Content.OfType<TextContentBlock>().Single().Text;

    private static Dictionary<string, object?> Arguments(params (string Name, object? Value)[] arguments) => arguments.ToDictionary(argument => argument.Name, argument => argument.Value, StringComparer.Ordinal);

    private sealed class ReportedProgress : IProgress<ProgressNotificationValue>
    {
        private readonly TaskCompletionSource<ProgressNotificationValue> first = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<ProgressNotificationValue> First => first.Task.WaitAsync(TimeSpan.FromSeconds(60));

        public void Report(ProgressNotificationValue value) => first.TrySetResult(value);
    }
}
