using System.Text.Json;
using Approvals.Testing;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;

namespace Approvals.Samples.Tests.Conformance.Consumers;

/// <summary>An agent that follows the instructions of the MCP tools: it acts only on <c>mayProceed</c>.</summary>
internal sealed class McpToolsConsumer : Consumer
{
    public override string Name => "MCP tools";

    public override bool TakesConcurrency => false;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    /// <summary>Starts <c>approvals mcp</c> with these options for a trial.</summary>
    public static Task<McpClient> ConnectAsync(Trial trial, params string[] options) =>
        McpClients.ConnectAsync(new StdioClientTransport(new StdioClientTransportOptions
        {
            Command = TestedPrograms.Cli,
            Arguments = ["mcp", .. options],
            EnvironmentVariables = trial.Variables.ToDictionary(pair => pair.Name, string? (pair) => pair.Value, StringComparer.Ordinal),
        }));

    public static Ending EndingOf(CallToolResult result) =>
        new(result.IsError == true ? 1 : 0, string.Join(' ', result.Content.OfType<TextContentBlock>().Select(block => block.Text)));

    public override async Task<Ending> RunAsync(Trial trial)
    {
        await using var agent = await ConnectAsync(trial);
        var result = await CallAsync("request_approval", "title", trial.Name);
        while (result.StructuredContent is { } pending && pending.GetProperty("status").ValueEquals("pending"))
            result = await CallAsync("wait_for_approval", "id", pending.GetProperty("id").GetString()!);
        if (result.StructuredContent?.GetProperty("mayProceed").ValueKind == JsonValueKind.True)
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return EndingOf(result);

        ValueTask<CallToolResult> CallAsync(string tool, string name, string value)
        {
            var arguments = new Dictionary<string, object?>(StringComparer.Ordinal) { [name] = value };
            return agent.CallToolAsync(tool, arguments, cancellationToken: trial.Stopping);
        }
    }

    public override bool IsRefusal(Ending ending) =>
        ending.ExitCode == 0 ? ending.Says("\"mayProceed\":false") : ending.Output.StartsWith("unavailable: ", StringComparison.Ordinal);
}
