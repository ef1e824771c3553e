using System.IO.Pipelines;
using System.Text.Json;
using Approvals.Agents.Tests.Support;
using Approvals.Cli.Mcp;
using Approvals.Testing;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Approvals.Cli.Tests.Mcp;

/// <summary>The proxy between a client and a server of the official SDK, where the server asks back during a call, in either way that the protocol has had.</summary>
public sealed class AskingBackTests : IAsyncDisposable
{
    private const string Question = "Deploy where?";

    private readonly FakeApi api = new();
    private readonly CancellationTokenSource end = new();
    private readonly List<string> deployed = [];
    private readonly List<Task> running = [];

    public async ValueTask DisposeAsync()
    {
        await end.CancelAsync();
        await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        end.Dispose();
    }

    [Theory]
    [InlineData("2025-11-25", "staging")]
    [InlineData("2025-11-25", "production")]
    [InlineData("2026-07-28", "staging")]
    [InlineData("2026-07-28", "production")]
    public async Task Answer_reaches_the_server_only_after_people_saw_it_with_the_question(string revision, string target)
    {
        api.Decision = context => context.Contains("production", StringComparison.Ordinal) ? "rejected" : "approved";
        await using var agent = await ConnectAsync(revision, target);
        var fault = await Record.ExceptionAsync(async () => (await agent.CallToolAsync("deploy")).IsError.ShouldNotBe(true));
        var asked = api.Approvals.Select(approval => approval["context"]!.ToJsonString()).ToList();
        asked.Count.ShouldBe(2);
        api.Approvals.Select(approval => (string?)approval["context"]!["server"]).ShouldBe(["files", "files"]);
        asked[0].ShouldNotContain(target);
        asked[1].ShouldContain(Question);
        asked[1].ShouldContain($"\"target\":\"{target}\"");
        asked[1].ShouldContain("\"name\":\"deploy\"");
        api.Approvals[1]["context"]!["toolCall"].ShouldBeNull("an allowance for the call would cover the answer");
        deployed.ShouldBe(target == "staging" ? ["staging"] : []);
        (fault is null).ShouldBe(target == "staging");
    }

    [Theory]
    [InlineData("2025-11-25")]
    [InlineData("2026-07-28")]
    public async Task Answer_for_a_tool_that_needs_no_approval_is_passed_on(string revision)
    {
        await using var agent = await ConnectAsync(revision, "production", "other");
        (await agent.CallToolAsync("deploy")).IsError.ShouldNotBe(true);
        api.Approvals.ShouldBeEmpty();
        deployed.ShouldBe(["production"]);
    }

    private async Task<McpClient> ConnectAsync(string revision, string target, string required = "deploy")
    {
        var (toProxy, fromProxy, toServer, fromServer) = (new Pipe(), new Pipe(), new Pipe(), new Pipe());
        var options = new McpServerOptions { ServerInfo = new Implementation { Name = "deployments", Version = "1" }, ToolCollection = [McpServerTool.Create(DeployAsync, new() { Name = "deploy" }), McpServerTool.Create(() => "done", new() { Name = "other" })] };
        var server = McpServer.Create(new StreamServerTransport(toServer.Reader.AsStream(), fromServer.Writer.AsStream(), "deployments"), options);
        running.Add(server.RunAsync(end.Token));
        var gate = new ToolGate(api, new ToolGateOptions("files", [required], []) { Wait = TimeSpan.FromMilliseconds(1) }, new SlowTime());
        var behind = await new StreamClientTransport(toServer.Writer.AsStream(), fromServer.Reader.AsStream()).ConnectAsync();
        running.Add(new McpProxy(gate, new StreamServerTransport(toProxy.Reader.AsStream(), fromProxy.Writer.AsStream(), "approvals"), behind, new SlowTime()).RunAsync(end.Token));
        return await McpClients.ConnectAsync(new StreamClientTransport(toProxy.Writer.AsStream(), fromProxy.Reader.AsStream()), new McpClientOptions
        {
            ProtocolVersion = revision,
            Handlers = new McpClientHandlers
            {
                ElicitationHandler = (_, _) => ValueTask.FromResult(new ElicitResult
                {
                    Action = "accept",
                    Content = new Dictionary<string, JsonElement>(StringComparer.Ordinal) { ["target"] = JsonSerializer.SerializeToElement(target) },
                }),
            },
        });
    }

    private async Task<string> DeployAsync(McpServer server, CancellationToken cancellationToken)
    {
        var answer = await server.ElicitAsync(
            new ElicitRequestParams
            {
                Message = Question,
                RequestedSchema = new() { Properties = new Dictionary<string, ElicitRequestParams.PrimitiveSchemaDefinition>(StringComparer.Ordinal) { ["target"] = new ElicitRequestParams.StringSchema() } },
            },
            cancellationToken);
        deployed.Add(answer.Content!["target"].GetString()!);
        return "done";
    }
}
