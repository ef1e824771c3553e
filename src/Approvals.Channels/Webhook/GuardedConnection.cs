using System.Net;
using System.Net.Sockets;

namespace Approvals.Channels.Webhook;

/// <summary>
/// Connects only to public addresses, unless the operator allows private networks. It resolves the name once, checks all its addresses and connects
/// to one of them. A second DNS query could return an address that was not checked.
/// </summary>
public sealed class GuardedConnection(bool allowPrivateNetworks, Func<string, CancellationToken, Task<IPAddress[]>> lookUp)
{
    public GuardedConnection(bool allowPrivateNetworks)
        : this(allowPrivateNetworks, Dns.GetHostAddressesAsync)
    {
    }

    /// <exception cref="PrivateAddressException">At least one address of the name is not public.</exception>
    /// <exception cref="HttpRequestException">The name has no address.</exception>
    public async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var host = context.DnsEndPoint.Host;
        var addresses = IPAddress.TryParse(host, out var literal) ? [literal] : await lookUp(host, cancellationToken);
        if (!allowPrivateNetworks && addresses.FirstOrDefault(address => !PublicAddresses.Contains(address)) is { } privateAddress)
            throw new PrivateAddressException($"{host} resolves to {privateAddress}, which is not a public address. To allow it, set Channels:Webhook:AllowPrivateNetworks");
        if (addresses.Length == 0)
            throw new HttpRequestException($"{host} does not resolve to an IP address.");
        return await FirstOfAsync(addresses, context.DnsEndPoint.Port, cancellationToken);
    }

    private static async Task<Stream> FirstOfAsync(IPAddress[] addresses, int port, CancellationToken cancellationToken)
    {
        for (var i = 0; ; i++)
        {
            var isLast = i + 1 == addresses.Length;
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            // Without its own limit a silent address, such as an IPv6 address behind a broken route, would use up the time for the other addresses.
            limit.CancelAfter(ChannelHttpClient.ConnectTimeout / addresses.Length);
            var socket = new Socket(addresses[i].AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            try
            {
                await socket.ConnectAsync(new IPEndPoint(addresses[i], port), isLast ? cancellationToken : limit.Token);
                return new NetworkStream(socket, ownsSocket: true);
            }
            catch (Exception failure) when (failure is SocketException or OperationCanceledException && !isLast && !cancellationToken.IsCancellationRequested)
            {
                socket.Dispose();
            }
            catch
            {
                socket.Dispose();
                throw;
            }
        }
    }
}
