using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Approvals.Cluster.Tests.Support;

/// <summary>An SMTP server on loopback that accepts every message. It needs no Python package, so it also runs in CI.</summary>
internal sealed class SmtpSink : IDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<string> messages = new();

    public SmtpSink()
    {
        listener.Start();
        _ = AcceptAsync();
    }

    public int Port => ((IPEndPoint)listener.LocalEndpoint).Port;

    /// <summary>The headers and body of each message.</summary>
    public IReadOnlyCollection<string> Messages => messages;

    public void Dispose() => listener.Dispose();

    /// <summary>Ends with an exception when the listener is disposed.</summary>
    private async Task AcceptAsync()
    {
        while (true)
            _ = ServeAsync(await listener.AcceptSocketAsync());
    }

    private async Task ServeAsync(Socket socket)
    {
        await using var stream = new NetworkStream(socket, ownsSocket: true);
        using var reader = new StreamReader(stream);
        await stream.WriteAsync("220 Ready\r\n"u8.ToArray());
        while (await reader.ReadLineAsync() is { } command)
        {
            if (command == "DATA")
            {
                await stream.WriteAsync("354 Continue\r\n"u8.ToArray());
                var lines = new List<string>();
                while (await reader.ReadLineAsync() is { } line and not ".")
                    lines.Add(line);
                messages.Enqueue(string.Join('\n', lines));
            }

            await stream.WriteAsync("250 OK\r\n"u8.ToArray());
        }
    }
}
