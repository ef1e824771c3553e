using Akka.Hosting;
using Approvals.Actors.Cluster;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Signals;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors;

/// <summary>Extensions that configure the parts of the actor system.</summary>
internal static class EntityHosting
{
    /// <summary>Sends Akka's own log to the log of the service.</summary>
    public static AkkaConfigurationBuilder AddLog(this AkkaConfigurationBuilder builder, ILoggerFactory log) => builder.ConfigureLoggers(loggers =>
    {
        loggers.ClearLoggers();
        loggers.AddLoggerFactory(new LogWithoutRejectedWrites(log));
        loggers.LogLevel = Akka.Event.LogLevel.WarningLevel;
    });

    /// <summary>Adds the journal plugin over the storage, and settings that keep Akka's own limits from interrupting it.</summary>
    public static AkkaConfigurationBuilder AddApprovalJournal(this AkkaConfigurationBuilder builder, IServiceProvider services) => builder
        .AddHocon(AkkaSettings.JournalWith(services.GetRequiredService<ActorOptions>().TimeLimits), HoconAddMode.Prepend)
        .AddSetup(services.GetRequiredService<JournalSetup>());

    /// <summary>Starts the entities of a process without a cluster.</summary>
    public static AkkaConfigurationBuilder AddLocalEntities(this AkkaConfigurationBuilder builder, IServiceProvider services) => builder.WithActors((system, _) =>
    {
        var gateway = services.GetRequiredService<ApprovalGateway>();
        gateway.Attach(LocalEntities.Start(system, services.GetRequiredService<EntityServices>()));
        system.RegisterOnTermination(() => gateway.Attach(null));
    });

    /// <summary>Connects the gateway with the entities of a cluster. Call <see cref="ClusterHosting.AddApprovalsCluster"/> before.</summary>
    public static AkkaConfigurationBuilder AddClusterRoute(this AkkaConfigurationBuilder builder, IServiceProvider services) => builder.WithActors((system, registry) =>
    {
        var gateway = services.GetRequiredService<ApprovalGateway>();
        var entities = services.GetRequiredService<EntityServices>();
        LocalEntities.StartDeadLetterResponder(system, entities);
        LocalEntities.StartPassivation(system, entities);
        gateway.AttachCluster(new ClusterRoute(new RouteServices
        {
            Region = registry.Get<ApprovalShards>(),
            Active = entities.Active,
            StandIns = LocalEntities.StartStandIns(system, entities),
            HasStandIn = id => entities.Meters.StandIns?.Find(id) is not null,
            Members = services.GetRequiredService<ClusterMembers>(),
            Reads = entities.Reads,
            Clock = entities.Clock,
            Options = entities.Options,
            Time = entities.Time,
        }));
        system.RegisterOnTermination(() => gateway.AttachCluster(null));
    });

    /// <summary>Exchanges signals about commits with the other nodes of the cluster.</summary>
    public static AkkaConfigurationBuilder AddChangeRelay(this AkkaConfigurationBuilder builder) =>
        builder.WithActors((system, _, resolver) => system.ActorOf(resolver.Props<ChangeRelay>(), "change-relay"));
}
