using ModelContextProtocol.Client;

namespace Approvals.Testing;

/// <summary>Connects the MCP SDK's client without the SDK's short time limits, which expire on a busy machine.</summary>
public static class McpClients
{
    public static Task<McpClient> ConnectAsync(IClientTransport transport, McpClientOptions? options = null)
    {
        options ??= new McpClientOptions();
        options.DiscoverProbeTimeout = Timeout.InfiniteTimeSpan;
        // This limit only keeps a broken test from hanging.
        options.InitializationTimeout = TimeSpan.FromMinutes(5);
#pragma warning disable RS0030 // The one place that calls the SDK directly.
        return McpClient.CreateAsync(transport, options);
#pragma warning restore RS0030
    }
}
