using System.Net.Sockets;
using Approvals.Application;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels;

/// <summary>The HTTP client of channels that call one service, whose address an operator configured.</summary>
public static class ChannelHttpClient
{
    private const string Name = "channel";

    private const int MaxResponseBytes = 1024 * 1024;

    /// <summary>
    /// The limit for opening a connection, with its DNS query and TLS handshake. It is shorter than the limit for the whole call, so that we can tell a
    /// receiver that is off from a slow one, which may have got the message.
    /// </summary>
    internal static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The client follows no redirects, because a redirect could send a message to another receiver. It has no timeout, because the cancellation
    /// token of each call limits the time.
    /// </summary>
    public static IServiceCollection AddChannelHttpClient(this IServiceCollection services)
    {
        services.AddHttpClient(Name, client => (client.Timeout, client.MaxResponseContentBufferSize) = (Timeout.InfiniteTimeSpan, MaxResponseBytes))
            .UseSocketsHttpHandler((handler, _) => (handler.AllowAutoRedirect, handler.UseCookies) = (false, false))
            .AddHttpMessageHandler(() => new KnownLengthHandler())
            .AddConnectTimeout()
            .KeepForSingletons();
        return services;
    }

    public static HttpClient CreateChannelClient(this IHttpClientFactory http) => http.CreateClient(Name);

    /// <summary>Gives up a connection after <see cref="ConnectTimeout"/>, with an exception for which <see cref="HttpRetry.IsOutage"/> is true.</summary>
    internal static IHttpClientBuilder AddConnectTimeout(this IHttpClientBuilder client) => client
        .UseSocketsHttpHandler((handler, provider) => handler.ConnectTimeout = TimeLimits.From(provider).Scale(ConnectTimeout))
        .AddHttpMessageHandler(provider => new ConnectionErrorHandler(TimeLimits.From(provider).Scale(ConnectTimeout)));

    /// <summary>
    /// Makes clients that singletons may keep. The handler lives as long as the service and renews its connections every 2 minutes, because a connection
    /// keeps its address when the DNS name gets a new one. The factory's request log is removed, because some addresses contain a secret.
    /// </summary>
    public static IHttpClientBuilder KeepForSingletons(this IHttpClientBuilder client) => client
        .UseSocketsHttpHandler((handler, _) => handler.PooledConnectionLifetime = TimeSpan.FromMinutes(2))
        .SetHandlerLifetime(Timeout.InfiniteTimeSpan)
        .RemoveAllLoggers();

    /// <summary>Because some receivers and proxies do not read chunked bodies, we buffer each body, which gives it a Content-Length.</summary>
    private sealed class KnownLengthHandler : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.Content is { } content)
                await content.LoadIntoBufferAsync(cancellationToken);
            return await base.SendAsync(request, cancellationToken);
        }
    }

    /// <summary>
    /// .NET reports a connection that took too long like a cancelled call, and one that was reset just after it opened with a bare socket error. Because
    /// nothing was sent in either case, we report both as a connection error.
    /// </summary>
    private sealed class ConnectionErrorHandler(TimeSpan connectTimeout) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            try
            {
                return await base.SendAsync(request, cancellationToken);
            }
            catch (OperationCanceledException failure) when (!cancellationToken.IsCancellationRequested)
            {
                throw new HttpRequestException(HttpRequestError.ConnectionError, $"The connection timed out after {connectTimeout.TotalSeconds} s.", failure);
            }
            catch (SocketException reset)
            {
                throw new HttpRequestException(HttpRequestError.ConnectionError, reset.Message, reset);
            }
        }
    }
}
