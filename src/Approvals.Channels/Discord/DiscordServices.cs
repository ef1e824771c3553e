using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Discord;

public static class DiscordServices
{
    public static IServiceCollection AddDiscord(this IServiceCollection services, ChatWebhooks webhooks) =>
        webhooks.IsConfigured ? services.AddSingleton<IChannel>(provider => ActivatorUtilities.CreateInstance<DiscordChannel>(provider, webhooks)) : services;
}
