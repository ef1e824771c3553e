using Approvals.Application;
using Approvals.Channels.Webhook;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.Support;

/// <summary>HTTP clients with the same settings as in the service.</summary>
internal static class HttpClients
{
    public static IHttpClientFactory Factory(TimeLimits? limits = null) =>
        new ServiceCollection().AddSingleton(limits ?? TestTimeLimits.High).AddChannelHttpClient().BuildServiceProvider().GetRequiredService<IHttpClientFactory>();

    /// <param name="connection">Replaces the service's own, for example with other DNS answers.</param>
    public static WebhookSender WebhookSender(WebhookOptions options, GuardedConnection? connection = null, TimeLimits? limits = null)
    {
        var services = new ServiceCollection().AddSingleton(TimeProvider.System).AddSingleton(limits ?? TestTimeLimits.High);
        if (connection is not null)
            services.AddSingleton(connection);
        return services.AddWebhooks(options).BuildServiceProvider().GetRequiredService<WebhookSender>();
    }
}
