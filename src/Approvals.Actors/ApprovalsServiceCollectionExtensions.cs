using Akka.Actor;
using Akka.Hosting;
using Approvals.Actors.Changes;
using Approvals.Actors.Cluster;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Notifications;
using Approvals.Actors.Timers;
using Approvals.Application;
using Approvals.Application.Allowances;
using Approvals.Application.Callers;
using Approvals.Application.Changes;
using Approvals.Application.Cluster;
using Approvals.Application.Gateway;
using Approvals.Application.Holds;
using Approvals.Application.Notifications;
using Approvals.Application.Preferences;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors;

public static class ApprovalsServiceCollectionExtensions
{
    /// <summary>
    /// The tag of the health checks that show whether the actor system runs. None of them shows whether this node is a member of the cluster, because
    /// the node also serves requests when it is not.
    /// </summary>
    public const string LivenessTag = "approvals-live";

    /// <summary>Registers the actors: entities with their journal, timers and change feed. <c>AddStorage</c> registers the database.</summary>
    /// <param name="self">This process as one of the nodes on its database.</param>
    /// <param name="cluster">The settings of the cluster; null when no other process uses the database.</param>
    public static IServiceCollection AddApprovals(this IServiceCollection services, ActorOptions options, Node self, ApprovalsClusterSettings? cluster)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(options).AddSingleton<ILocalNode>(self);
        _ = cluster is null ? services.AddLocalNode(self) : services.AddClusterNode(self);
        if (cluster is not null)
            services.AddSingleton<IClusterMembers>(provider => provider.GetRequiredService<ClusterMembers>());
        // For components that are created before the actor system and use it only after the start.
        services.AddSingleton<Func<ActorSystem>>(provider => provider.GetRequiredService<ActorSystem>);
        services.AddSingleton<BackgroundLoop>();
        services.AddSingleton<DatabaseClock>();
        services.AddEvents();
        services.AddEntities();
        services.AddAkka(ClusterHosting.SystemName, (builder, provider) => builder.AddActors(provider, cluster));
        services.AddCallers();
        services.AddSingleton<PreferenceService>();
        services.AddSingleton<DryRun>();
        services.AddTimeoutAwareReader();
        services.AddHostedService<DueProcessor>();
        services.AddHostedService<DueScanner>();
        services.AddHostedService<OverdueScanner>();
        services.AddHostedService<ReleaseScanner>();
        services.AddSingleton<IReconciler, FreezeRefresher>();
        if (cluster is not null)
            services.AddHostedService<MovingShardScanner>();
        return services;
    }

    private static void AddEvents(this IServiceCollection services)
    {
        services.AddSingleton<PendingSignals>();
        services.AddSingleton<IReconcileSignals>(provider => provider.GetRequiredService<PendingSignals>());
        services.AddSingleton<RecentCommits>();
        services.AddSingleton<ChangeFeed>();
        services.AddSingleton<IChangeFeed>(provider => provider.GetRequiredService<ChangeFeed>());
        services.AddSingleton<DeliveryTrigger>();
        services.AddSingleton<NotificationSubscriptions>().AddSingleton<INotificationSignals>(provider => provider.GetRequiredService<NotificationSubscriptions>());
        services.AddSingleton<EventStreamReader>().AddSingleton<IEventStream>(provider => provider.GetRequiredService<EventStreamReader>());
        services.AddHostedService(provider => provider.GetRequiredService<EventStreamReader>());
        services.AddSingleton<IReconciler, ChangeReconciler>();
        services.AddSingleton<IReconciler, NotificationReconciler>();
        services.AddSingleton<Reconciliation>();
        services.AddHostedService(provider => provider.GetRequiredService<Reconciliation>());
    }

    private static void AddEntities(this IServiceCollection services)
    {
        services.AddSingleton<EntityMeters>();
        services.AddSingleton<NewApprovalIds>();
        services.AddSingleton<StateReads>();
        services.AddSingleton<JournalSetup>();
        services.AddSingleton<EntityServices>(EntityServices.From);
        services.AddSingleton(provider => new ApprovalGateway(
            provider.GetRequiredService<NewApprovalIds>(), provider.GetRequiredService<IShards>(), provider.GetRequiredService<ActorOptions>(), provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton<IApprovalGateway>(provider => provider.GetRequiredService<ApprovalGateway>());
        services.AddSingleton<IWaitingRequestObserver, WaitingRequestObserver>();
    }

    private static void AddActors(this AkkaConfigurationBuilder builder, IServiceProvider services, ApprovalsClusterSettings? cluster)
    {
        builder
            .AddHocon(AkkaSettings.System, HoconAddMode.Prepend)
            .AddLog(services.GetRequiredService<ILoggerFactory>())
            .WithActorSystemLivenessCheck(tags: [LivenessTag])
            .AddApprovalJournal(services);
        if (services.GetService<INodeShutdown>() is { } steps)
            builder.AddShutdownSteps(steps);
        if (cluster is null)
            builder.AddHocon(AkkaSettings.Local.WithFallback(ClusterFile.Akka(null)), HoconAddMode.Append).AddLocalEntities(services);
        else
            builder.AddApprovalsCluster(services, cluster).AddClusterRoute(services).AddChangeRelay();
    }

    /// <summary>Wraps the storage's <see cref="IApprovalReader"/> in a <see cref="TimeoutAwareReader"/>, if the storage has one.</summary>
    private static void AddTimeoutAwareReader(this IServiceCollection services)
    {
        if (services.LastOrDefault(service => service.ServiceType == typeof(IApprovalReader)) is not { ImplementationType: { } stored } registered)
            return;
        services.Remove(registered);
        services.AddSingleton<IApprovalReader>(provider => new TimeoutAwareReader(
            (IApprovalReader)ActivatorUtilities.CreateInstance(provider, stored),
            provider.GetRequiredService<IApprovalGateway>(),
            provider.GetRequiredService<DatabaseClock>()));
    }
}
