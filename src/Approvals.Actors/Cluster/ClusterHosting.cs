using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Approvals.Actors.Entities;
using Approvals.Actors.Messages;
using Approvals.Actors.Serialization;
using Approvals.Actors.Timers;
using Approvals.Application.Cluster;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Approvals.Actors.Cluster;

public static class ClusterHosting
{
    /// <summary>
    /// The name of the actor system. It must be the same on all nodes of a cluster, because Akka accepts no member with another name.
    /// </summary>
    public const string SystemName = "approvals";

    /// <summary>The name of the entity type. It is part of keys that all nodes share.</summary>
    private const string TypeName = "approval";

    /// <summary>Registers what the host and the actors of a cluster node share. <c>AddStorage</c> registers the stores.</summary>
    public static IServiceCollection AddClusterNode(this IServiceCollection services, Node self)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.AddNode(self);
        services.TryAddSingleton<HostedShards>();
        services.TryAddSingleton<IShards>(provider => provider.GetRequiredService<HostedShards>());
        services.TryAddSingleton<ClusterMembers>();
        services.TryAddSingleton<INodeExit, ProcessExit>();
        return services;
    }

    /// <summary>Registers the same for a node without a cluster.</summary>
    public static IServiceCollection AddLocalNode(this IServiceCollection services, Node self)
    {
        services.AddNode(self);
        services.TryAddSingleton<IShards, AllShards>();
        services.TryAddSingleton<INodeTable, SingleNodeTable>();
        return services;
    }

    private static void AddNode(this IServiceCollection services, Node self)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton(self);
        services.TryAddSingleton<NodeLifecycle>();
        services.TryAddSingleton<INodeStop, NodeStop>();
        services.TryAddSingleton<DueQueue>();
        services.TryAddSingleton<ActiveEntities>();
        services.TryAddSingleton<CurrentLoad>();
    }

    /// <summary>
    /// Makes the actor system a member of the cluster on its database: remoting, discovery, downing, distributed publish/subscribe, and the shard
    /// region of the approvals. Requires <see cref="AddClusterNode"/>.
    /// </summary>
    /// <exception cref="ArgumentException">A setting is wrong; <see cref="ApprovalsClusterSettings.FindErrors"/> says which.</exception>
    public static AkkaConfigurationBuilder AddApprovalsCluster(
        this AkkaConfigurationBuilder builder, IServiceProvider services, ApprovalsClusterSettings settings)
    {
        var errors = settings.FindErrors();
        if (errors.Count > 0)
            throw new ArgumentException(string.Join(Environment.NewLine, errors), nameof(settings));
        return builder
            .WithRemoting(settings.Remoting.ToOptions())
            .WithClustering()
            .WithDistributedPubSub(role: null!)
            .AddHocon(ClusterConfiguration.Create(settings.Hocon), HoconAddMode.Prepend)
            .AddApprovalsSerializers()
            .WithShardRegion<ApprovalShards>(
                TypeName,
                (_, _, _) => PropsOf(services.GetRequiredService<EntityServices>()),
                new ApprovalMessageExtractor(),
                new ShardOptions { HandOffStopMessage = StopEntity.Instance })
            .WithActors((system, registry, resolver) =>
            {
                system.ActorOf(resolver.Props<MemberWatch>(), "member-watch");
                system.ActorOf(resolver.Props<ShardWatch>(registry.Get<ApprovalShards>()), "shard-watch");
                system.ActorOf(resolver.Props<ClusterDiscovery>(), "discovery");
                system.ActorOf(resolver.Props<MemberDowning>(), "downing");
            });
    }

    /// <summary>Registers the serializer for messages between nodes, and a serializer that rejects every other type.</summary>
    public static AkkaConfigurationBuilder AddApprovalsSerializers(this AkkaConfigurationBuilder builder) => builder
        // The second serializer replaces one of Akka's on purpose, so Akka need not log it.
        .AddHocon("akka.log-serializer-override-on-start = off", HoconAddMode.Prepend)
        .WithCustomSerializer("approvals", ApprovalMessageSerializer.Bound, system => new ApprovalMessageSerializer(system))
        .WithCustomSerializer(UnboundTypeSerializer.Replaced, [typeof(object)], system => new UnboundTypeSerializer(system));

    private static Func<string, Props> PropsOf(EntityServices services)
    {
        var starter = Props.Create<ShardStarter>();
        return id => StartShard.ShardOf(id) is null ? LocalEntities.Entity(Guid.Parse(id), services) : starter;
    }
}
