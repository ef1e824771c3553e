using System.Net;
using System.Net.Sockets;
using Approvals.Testing;

namespace Approvals.Channels.Tests.Support;

/// <summary>An address on this machine that answers no connection, like that of a machine that is off.</summary>
internal sealed class SilentHost : IDisposable
{
    private readonly Socket listener = NewSocket();
    private readonly Socket[] waiting = [NewSocket(), NewSocket()];

    public IPEndPoint EndPoint => (IPEndPoint)listener.LocalEndPoint!;

    /// <param name="address">With port 0 the system chooses one.</param>
    public static async Task<SilentHost> StartAsync(IPEndPoint address)
    {
        var host = new SilentHost();
        host.listener.Bind(address);
        host.listener.Listen(1);
        // Nobody accepts these connections, so the queue of the listener is full and the system answers no further one.
        foreach (var socket in host.waiting)
            await socket.ConnectAsync(host.EndPoint).WaitAsync(Eventually.DefaultDeadline);
        return host;
    }

    public void Dispose()
    {
        foreach (var socket in waiting)
            socket.Dispose();
        listener.Dispose();
    }

    private static Socket NewSocket() => new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
}
