using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Slack;

/// <summary>Registers the Slack channel and the handling of its buttons.</summary>
public static class SlackServices
{
    public static IServiceCollection AddSlack(this IServiceCollection services, SlackOptions options)
    {
        // The endpoints for Slack always exist and need the intake. Without a signing secret they refuse all calls.
        services.AddSingleton(options).AddSingleton<SlackInteractionQueue>().AddSingleton<SlackIntake>();
        if (!options.IsConfigured)
            return services;
        services.AddSingleton<SlackApi>().AddSingleton<SlackUserDirectory>().AddSingleton<SlackMessenger>().AddSingleton<IChannel, SlackChannel>();
        if (!options.TakesDecisions)
            return services;
        services.AddSingleton<SlackMessageUpdater>().AddSingleton<SlackInteractionHandler>().AddHostedService<SlackInteractionProcessor>();
        return options.AppToken is null ? services : services.AddSingleton<SlackSocketStatus>().AddHostedService<SlackSocketService>();
    }
}
