using System.Net;
using System.Net.Sockets;

namespace Approvals.Testing;

/// <summary>What a client gets from a server that dies while it connects: a connection that was reset before its first use.</summary>
public static class ResetConnection
{
    /// <summary>For <see cref="SocketsHttpHandler.ConnectCallback"/>.</summary>
    public static async ValueTask<Stream> OpenAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(listener.LocalEndpoint, cancellationToken);
        var stream = new NetworkStream(socket, ownsSocket: true);
        using (var accepted = await listener.AcceptSocketAsync(cancellationToken))
            accepted.LingerState = new LingerOption(enable: true, seconds: 0);
        await Eventually.Async(() => socket.Poll(0, SelectMode.SelectRead));
        return stream;
    }
}
