using Approvals.Application.Commands;
using Approvals.Application.Deliveries;
using Approvals.Application.OutOfOffice;
using Approvals.Application.Review;
using Approvals.Channels.InApp;
using Approvals.Domain.Notifications;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.Deliveries;

/// <summary>Registers the sending of notifications.</summary>
public static class DeliveryServices
{
    /// <summary>
    /// Adds the dispatcher and the channel for in-app notifications. Every other channel is registered as an <see cref="IChannel"/>.
    /// </summary>
    public static IServiceCollection AddDelivery(this IServiceCollection services, ChannelsOptions options)
    {
        services.TryAddSingleton(options);
        services.AddSingleton<IChannel, InAppChannel>();
        services.AddSingleton<ChannelDirectory>();
        services.AddSingleton(provider =>
            new DeliveryPlanner(provider.GetRequiredService<ChannelDirectory>()) { MaxGroupRecipients = options.MaxGroupRecipients });
        services.AddSingleton<MemberRecipients>().AddSingleton<RequestNoticeReader>().AddSingleton<ShippedChangesReader>();
        services.AddSingleton<AbsentVoters>();
        services.AddSingleton<AbsenceChanges>();
        services.AddSingleton<PendingDelegations>().AddSingleton<PendingSupersessions>();
        services.TryAddSingleton<RequestChangeLog>();
        services.AddSingleton<DeliveryMetrics>();
        services.AddSingleton<INodeChannels>(provider => provider.GetRequiredService<DeliveryMetrics>());
        services.AddSingleton<OutboxExpander>();
        services.AddPoolServices();
        services.AddHostedService<Dispatcher>();
        return services;
    }

    private static void AddPoolServices(this IServiceCollection services)
    {
        // Because only the owner of a lease may write its outcome, the pools and the writer get the same id.
        var owner = $"{Environment.MachineName}:{Environment.ProcessId}:{Guid.NewGuid():N}";
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<OutcomeRules>(provider, Random.Shared));
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<OutcomeWriter>(provider, owner, provider.GetRequiredService<ILogger<Dispatcher>>()));
        services.AddSingleton(provider => PoolServices.From(provider, owner));
    }
}
