using System.Net;
using System.Net.Sockets;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.RateLimiting;

/// <summary>How many connections one address may have open.</summary>
[Trait("Tier", "CI")]
public sealed class ConnectionLimitTests
{
    private static readonly IPAddress Other = IPAddress.Parse("127.0.0.2");

    [Fact]
    public async Task Address_with_too_many_connections_gets_no_further_one_and_others_do()
    {
        await using var site = BrowserTestHost.Start(("Connections:LimitPerAddress", "2"));
        using var first = await ConnectAsync(site, IPAddress.Loopback);
        using var second = await ConnectAsync(site, IPAddress.Loopback);
        (await IsServedAsync(first)).ShouldBeTrue();
        (await IsServedAsync(second)).ShouldBeTrue();

        (await IsNextServedAsync(site, IPAddress.Loopback)).ShouldBeFalse();
        (await IsNextServedAsync(site, Other)).ShouldBeTrue();

        first.Dispose();
        await Eventually.Async(() => IsNextServedAsync(site, IPAddress.Loopback), because: "a closed connection makes room for the next");
    }

    [Fact]
    public async Task Known_proxy_may_have_more_connections_than_one_address()
    {
        await using var site = BrowserTestHost.Start(("Connections:LimitPerAddress", "1"), ("Proxies:Known", "127.0.0.1"));
        using var first = await ConnectAsync(site, IPAddress.Loopback);
        using var second = await ConnectAsync(site, IPAddress.Loopback);
        (await IsServedAsync(first)).ShouldBeTrue();
        (await IsServedAsync(second)).ShouldBeTrue();
    }

    private static async Task<Socket> ConnectAsync(BrowserTestHost site, IPAddress from)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(from, 0));
        await socket.ConnectAsync(IPAddress.Loopback, site.Url.Port);
        return socket;
    }

    /// <summary>The server may close a connection even before the client knows that it is open.</summary>
    private static async Task<bool> IsNextServedAsync(BrowserTestHost site, IPAddress from)
    {
        try
        {
            using var socket = await ConnectAsync(site, from);
            return await IsServedAsync(socket);
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <summary>False when the server closes the connection instead of answering.</summary>
    private static async Task<bool> IsServedAsync(Socket socket)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        try
        {
            await socket.SendAsync("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n"u8.ToArray(), patience.Token);
            return await socket.ReceiveAsync(new byte[4096], patience.Token) > 0;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
