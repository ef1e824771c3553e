using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Teams;

public static class TeamsServices
{
    public static IServiceCollection AddTeams(this IServiceCollection services, ChatWebhooks webhooks) =>
        webhooks.IsConfigured ? services.AddSingleton<IChannel>(provider => ActivatorUtilities.CreateInstance<TeamsChannel>(provider, webhooks)) : services;
}
