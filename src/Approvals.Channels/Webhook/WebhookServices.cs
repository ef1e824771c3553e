using Approvals.Application;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Approvals.Channels.Webhook;

public static class WebhookServices
{
    private const int MostHeaderKilobytes = 16;
    private const int MostDrainedBytes = 64 * 1024;

    public static IServiceCollection AddWebhooks(this IServiceCollection services, WebhookOptions options)
    {
        services.AddSingleton(options).AddSingleton<WebhookSender>().TryAddSingleton(new GuardedConnection(options.AllowPrivateNetworks));
        services.AddHttpClient(WebhookSender.ClientName, client => client.Timeout = Timeout.InfiniteTimeSpan)
            .UseSocketsHttpHandler((handler, provider) => Limit(handler, provider.GetRequiredService<GuardedConnection>(), TimeLimits.From(provider)))
            .AddConnectTimeout()
            .KeepForSingletons();
        return options.IsConfigured ? services.AddSingleton<IChannel, WebhookChannel>() : services;
    }

    /// <summary>No proxy is used, because the guard would check the address of the proxy instead of the receiver's.</summary>
    private static void Limit(SocketsHttpHandler handler, GuardedConnection connection, TimeLimits timeLimits)
    {
        handler.AllowAutoRedirect = false;
        handler.UseProxy = false;
        handler.UseCookies = false;
        handler.ConnectCallback = connection.ConnectAsync;
        handler.MaxResponseHeadersLength = MostHeaderKilobytes;
        handler.MaxResponseDrainSize = MostDrainedBytes;
        handler.ResponseDrainTimeout = timeLimits.Scale(TimeSpan.FromSeconds(1));
        handler.MaxConnectionsPerServer = 32;
    }
}
