using System.Net.Sockets;

namespace Approvals.Client.Transport;

/// <summary>
/// Because .NET throws a bare <see cref="SocketException"/> when a connection is reset just after it opened, as when the server dies, we report that like
/// every other connection that failed.
/// </summary>
internal sealed class ConnectionResetHandler(HttpMessageHandler inner) : DelegatingHandler(inner)
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            return await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        catch (SocketException reset)
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, reset.Message, reset);
        }
    }
}
