using Approvals.Channels.Announcements;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Templates;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels;

/// <summary>Registers everything that notifies people and programs.</summary>
public static class ChannelServices
{
    /// <summary>Adds the configured channels, the message templates, the dispatcher and the removal of old notifications.</summary>
    /// <param name="publicUrl">The address at which people open the pages; null: messages have no links.</param>
    /// <param name="templates">The directory of the operator's own templates; null: only the built-in ones.</param>
    public static IServiceCollection AddChannels(
        this IServiceCollection services, ChannelsOptions options, Uri? publicUrl = null, string? templates = null)
    {
        services.AddSingleton(options).AddSingleton(new PublicLinks(publicUrl)).AddTemplates(templates).AddChannelHttpClient();
        foreach (var type in ChannelTypes.All)
            type.AddServices(services, options);
        return services
            .AddDelivery(options)
            .AddSingleton<AnnouncementPlanner>()
            .AddHostedService<AnnouncementScheduler>()
            .AddHostedService<RetentionSweeper>();
    }
}
