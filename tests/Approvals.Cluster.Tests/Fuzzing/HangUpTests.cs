using System.Net;
using System.Net.Sockets;
using System.Text;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Fuzzing;

/// <summary>Clients that close their connection in the middle of a body, while the host reads it.</summary>
[Trait("Tier", "Release")]
public sealed class HangUpTests
{
    private static readonly Person Root = Person.Of("root@example.com", "requester", "approver", "auditor", "operator");

    [Fact]
    public async Task Incomplete_request_body_causes_no_log_line()
    {
        await using var site = NodesOnDatabase.Sqlite();
        var node = await site.StartNodeAsync(
            ("Serilog__MinimumLevel__Override__Microsoft.Hosting.Lifetime", "Error"), ("Serilog__MinimumLevel__Default", "Warning"), ("RateLimits__PermitsPerMinute", "10000000"),
            // On a busy machine the start warns that it was slow.
            ("Serilog__MinimumLevel__Override__Approvals.Host.Operations.WarmUp", "Error"), ("Logging__SlowRequest", "1h"),
            // Any file will do. Without one the start itself logs a warning.
            ("DataProtection__KeyFile", typeof(HangUpTests).Assembly.Location),
            // Otherwise the start prints the setup link.
            ("Auth__Local__Enabled", "false"));
        for (var i = 0; i < 20; i++)
        {
            await HangUpAsync(node.Port, "POST /api/approvals", "application/json");
            await HangUpAsync(node.Port, "PUT /api/preferences", "application/json");
            await HangUpAsync(node.Port, "POST /api/approvals/batch", "application/json");
            await HangUpAsync(node.Port, "POST /r/unknown", "application/x-www-form-urlencoded");
            await HangUpAsync(node.Port, "POST /sign-out", "application/x-www-form-urlencoded");
        }

        (await Root.GetAsync(node.Client, "/api/approvals/pending")).Status.ShouldBe(200);
        (await node.StopAsync()).ShouldBe(0);
        node.Output.Trim().ShouldBeEmpty();
    }

    private static async Task HangUpAsync(int port, string call, string contentType)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(new IPEndPoint(IPAddress.Loopback, port));
        await socket.SendAsync(Encoding.ASCII.GetBytes(
            $"{call} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {Root.Token}\r\nContent-Type: {contentType}\r\nContent-Length: 100\r\nExpect: 100-continue\r\n\r\n"));
        // The host sends "100 Continue" when it begins to read the body.
        var buffer = new byte[64];
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(10));
        var read = await socket.ReceiveAsync(buffer, patience.Token);
        Encoding.ASCII.GetString(buffer, 0, read).ShouldStartWith("HTTP/1.1 100 ");
        await socket.SendAsync("{\"a\":"u8.ToArray());
    }
}
