using Akka.Actor;
using Approvals.Actors.Cluster;
using Approvals.Actors.Entities;
using Approvals.Application.Timers;

namespace Approvals.Actors.Gateway;

/// <summary>The services that <see cref="ClusterRoute"/> uses.</summary>
internal sealed record RouteServices
{
    /// <summary>The shard region, which finds the entities of all shards on all nodes.</summary>
    public required IActorRef Region { get; init; }

    /// <summary>The active entities of the shards on this node.</summary>
    public required ActiveEntities Active { get; init; }

    /// <summary>The parent of the stand-ins on this node.</summary>
    public required IActorRef StandIns { get; init; }

    /// <summary>False if an approval certainly has no stand-in on this node.</summary>
    public Func<Guid, bool> HasStandIn { get; init; } = _ => true;

    public required ClusterMembers Members { get; init; }

    public required StateReads Reads { get; init; }

    public required DatabaseClock Clock { get; init; }

    public required ActorOptions Options { get; init; }

    public required TimeProvider Time { get; init; }
}
