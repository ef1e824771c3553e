using System.Net;
using System.Net.Sockets;

namespace Approvals.Testing;

/// <summary>
/// One connection over a <see cref="TcpLink"/>. It copies data in both directions between the sockets of the client and the server.
/// </summary>
internal sealed class TcpConnection(TcpLink link, Socket client) : IDisposable
{
    private readonly Socket server = new(SocketType.Stream, ProtocolType.Tcp);
    private volatile LostAnswer? losing;

    public async Task RunAsync(int target)
    {
        try
        {
            await server.ConnectAsync(IPAddress.Loopback, target);
        }
        catch (Exception broken) when (IsBreak(broken))
        {
            Reset();
            return;
        }

        (client.NoDelay, server.NoDelay) = (true, true);
        await Task.WhenAll(PumpAsync(LinkDirection.ToServer, client, server), PumpAsync(LinkDirection.ToClient, server, client));
    }

    /// <summary>Closes both sockets with a TCP reset.</summary>
    public void Reset()
    {
        foreach (var end in new[] { client, server })
            end.Close(timeout: 0);
    }

    public void Close() => client.Shutdown(SocketShutdown.Send);

    public void Dispose()
    {
        client.Dispose();
        server.Dispose();
    }

    private async Task PumpAsync(LinkDirection direction, Socket from, Socket to)
    {
        try
        {
            await PassAsync(direction, from, to);
        }
        catch (Exception broken) when (IsBreak(broken))
        {
            // If one socket breaks, the other one is reset at once.
            Reset();
        }
    }

    private async Task PassAsync(LinkDirection direction, Socket from, Socket to)
    {
        var buffer = new byte[64 * 1024];
        while (await from.ReceiveAsync(buffer) is > 0 and var length)
        {
            await link.PassableAsync(direction);
            var piece = buffer.AsMemory(0, length);
            if (direction == LinkDirection.ToClient && losing is { } answered)
            {
                Break(answered);
                return;
            }

            if (direction == LinkDirection.ToServer && link.Claim(piece.Span) is { } loss)
            {
                // This is set before the message is sent, because on a busy machine the server may answer before the connection is cut.
                losing = loss;
                if (loss.When != ConnectionLoss.BeforeTheMessage)
                    await SendAsync(to, piece);
                if (loss.When != ConnectionLoss.BeforeTheAnswer)
                {
                    Break(loss);
                    return;
                }
            }
            else
            {
                await SendAsync(to, piece);
            }
        }

        to.Shutdown(SocketShutdown.Send);
    }

    private static async Task SendAsync(Socket to, ReadOnlyMemory<byte> piece)
    {
        while (piece.Length > 0)
            piece = piece[await to.SendAsync(piece)..];
    }

    private static bool IsBreak(Exception failure) =>
        failure is SocketException or ObjectDisposedException or OperationCanceledException;

    private void Break(LostAnswer loss)
    {
        Reset();
        loss.Happen();
    }
}
