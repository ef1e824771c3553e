using System.Text.Json;
using Approvals.Channels.Tests.Support;

namespace Approvals.Host.Tests.Support.Services;

/// <summary>Verifies receipts with the npm package <c>jose</c>, in a Node.js process.</summary>
public sealed class Jose : IDisposable
{
    private readonly PeerProcess node;

    public Jose()
    {
        var folder = Path.Combine(PeerProcess.Folder, "..", "..", "npm");
        Directory.Exists(Path.Combine(folder, "node_modules", "jose")).ShouldBeTrue("run 'npm ci' in tests/npm first; ./test does");
        node = new PeerProcess("node", folder, "receipt.mjs");
    }

    public void Dispose() => node.Dispose();

    /// <summary>Returns the header and the payload as JSON, or the text of the error.</summary>
    internal async Task<string> VerifyAsync(string jws, string jwks)
    {
        await node.WriteLineAsync(JsonSerializer.Serialize(new { jws, jwks = JsonElement.Parse(jwks) }));
        return await node.ReadLineAsync();
    }
}
