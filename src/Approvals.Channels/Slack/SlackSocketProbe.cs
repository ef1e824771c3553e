using System.Net;
using System.Net.WebSockets;

namespace Approvals.Channels.Slack;

/// <summary>Tests the route to Slack's WebSocket host without a Socket Mode connection, which would receive clicks.</summary>
public static class SlackSocketProbe
{
    /// <summary>Sends a handshake without the URL's ticket, through the same proxy as a real connection.</summary>
    /// <returns>The status with which the host answered.</returns>
    /// <exception cref="WebSocketException">The host did not answer.</exception>
    public static async Task<HttpStatusCode> HandshakeAsync(Uri url, CancellationToken cancellationToken)
    {
        using var socket = new ClientWebSocket();
        socket.Options.CollectHttpResponseDetails = true;
        try
        {
            await socket.ConnectAsync(new Uri(url, "/"), cancellationToken);
        }
        catch (WebSocketException) when (socket.HttpStatusCode != default)
        {
            // A refusal is expected, because the handshake has no ticket.
        }

        return socket.HttpStatusCode;
    }

    /// <summary>Names the host and the innermost cause, because a failed handshake itself says only that it could not connect.</summary>
    /// <param name="url">Null if the call that requests the connection URL has failed.</param>
    public static string Describe(Uri? url, Exception failure) => url is null
        ? $"cannot get a connection URL from Slack: {CauseOf(failure)}"
        : $"cannot connect to Slack's WebSocket host {url.Authority}: {CauseOf(failure)}";

    private static string CauseOf(Exception failure) => failure switch
    {
        OperationCanceledException => "the host did not respond in time",
        // The message of this error contains the proxy's URL, which can include a password.
        HttpRequestException { HttpRequestError: HttpRequestError.ProxyTunnelError, StatusCode: { } status } =>
            $"the proxy refused the connection with status {(int)status}",
        { InnerException: { } inner } => CauseOf(inner),
        _ => failure.Message,
    };
}
