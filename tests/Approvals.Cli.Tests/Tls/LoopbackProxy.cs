using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Approvals.Cli.Tests.Tls;

/// <summary>A proxy that answers every CONNECT request with a tunnel to one loopback port.</summary>
internal sealed class LoopbackProxy : IDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly X509Certificate2[]? chain;
    private readonly int targetPort;
    private volatile bool wasUsed;

    /// <param name="chain">The proxy's own certificates. Null selects plain HTTP.</param>
    public LoopbackProxy(X509Certificate2[]? chain, int targetPort)
    {
        this.chain = chain;
        this.targetPort = targetPort;
        listener.Start();
        _ = AcceptAsync();
    }

    public string Url => $"{(chain is null ? "http" : "https")}://{listener.LocalEndpoint}";

    public bool WasUsed => wasUsed;

    public void Dispose() => listener.Dispose();

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
                _ = ServeAsync(await listener.AcceptTcpClientAsync());
        }
        catch (Exception stopped) when (stopped is SocketException or InvalidOperationException)
        {
            // The test has ended.
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        wasUsed = true;
        try
        {
            await using Stream stream = chain is null ? client.GetStream() : new SslStream(client.GetStream());
            if (stream is SslStream secure)
                await secure.AuthenticateAsServerAsync(LoopbackServer.OptionsOf(chain!));
            await TunnelAsync(stream);
        }
        catch (Exception refused) when (refused is IOException or AuthenticationException)
        {
            // The client has refused a certificate.
        }
        finally
        {
            client.Dispose();
        }
    }

    private async Task TunnelAsync(Stream client)
    {
        // The client sends nothing after the empty line until it has the response, so the reader buffers no tunneled bytes.
        using var reader = new StreamReader(client, leaveOpen: true);
        var line = await reader.ReadLineAsync();
        while (!string.IsNullOrEmpty(line))
            line = await reader.ReadLineAsync();
        if (line is null)
            return;

        using var target = new TcpClient();
        await target.ConnectAsync(IPAddress.Loopback, targetPort);
        await client.WriteAsync("HTTP/1.1 200 OK\r\n\r\n"u8.ToArray().AsMemory());
        await Task.WhenAny(client.CopyToAsync(target.GetStream()), target.GetStream().CopyToAsync(client));
    }
}
