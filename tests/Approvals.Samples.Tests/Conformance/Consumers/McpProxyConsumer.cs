using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

/// <summary>An agent that writes the marker with the official file system server, through the MCP proxy.</summary>
internal sealed class McpProxyConsumer : Consumer
{
    private static readonly string Server =
        Path.Combine(LiveService.Root, "tests/npm/node_modules/@modelcontextprotocol/server-filesystem/dist/index.js");

    public override string Name => "MCP proxy";

    public override bool TakesConcurrency => false;

    public override bool ChangesOnRestart => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        await using var agent = await McpToolsConsumer.ConnectAsync(trial, "--proxy", $"node \"{Server}\" \"{trial.Folder}\"");
        var arguments = new Dictionary<string, object?>(StringComparer.Ordinal) { ["path"] = trial.Marker, ["content"] = trial.Change };
        while (true)
        {
            var ending = McpToolsConsumer.EndingOf(await agent.CallToolAsync("write_file", arguments, cancellationToken: trial.Stopping));
            if (!ending.Says("keep waiting"))
                return ending;
        }
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 1 && ending.Says("write_file was not run: ");
}
