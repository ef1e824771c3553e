using Akka.Actor;
using Akka.Event;

namespace Approvals.Actors.Entities;

/// <summary>
/// Starts entities, and the parents of local entities: of all entities in a process without a cluster, and of the stand-ins in a cluster.
/// </summary>
internal static class LocalEntities
{
    /// <returns>The parent, which receives every command.</returns>
    public static IActorRef Start(ActorSystem system, EntityServices services)
    {
        StartDeadLetterResponder(system, services);
        StartPassivation(system, services);
        return system.ActorOf(PropsOf(() => new EntityParent(id => Entity(id, services), services.Log, int.MaxValue)), "approvals");
    }

    /// <summary>
    /// Starts one <see cref="DeadLetterResponder"/> for the actor system, because it answers commands that were sent to any of the actors.
    /// </summary>
    public static void StartDeadLetterResponder(ActorSystem system, EntityServices services)
    {
        // Subscribed here and not when the actor has started, so that commands that are lost before its start are answered too.
        var dead = system.ActorOf(PropsOf(() => new DeadLetterResponder(services.Meters)), "dead-commands");
        system.EventStream.Subscribe(dead, typeof(DeadLetter));
        system.EventStream.Subscribe(dead, typeof(Dropped));
    }

    public static void StartPassivation(ActorSystem system, EntityServices services) =>
        system.ActorOf(PropsOf(() => new Passivation(services.Active, services.Options, Passivation.DefaultInterval)), "passivation");

    public static Props Entity(Guid id, EntityServices services) => PropsOf(() => new ApprovalEntity(id, services));

    /// <summary>
    /// Starts the parent of the stand-ins, which take commands for the entities of the shards while the cluster is unsettled. Only a few exist, for a
    /// short time, so the search for idle ones runs more often.
    /// </summary>
    /// <returns>The parent.</returns>
    public static IActorRef StartStandIns(ActorSystem system, EntityServices services)
    {
        var active = new ActiveEntities(services.Time);
        services.Meters.StandIns = active;
        var options = services.Options;
        var limits = new ActorOptions { IdleAfter = options.StandInIdleAfter, TerminalIdleAfter = options.StandInIdleAfter, MaxActive = options.MaxStandIns };
        var standIns = services with { Active = active, IsStandIn = true };
        system.ActorOf(PropsOf(() => new Passivation(active, limits, options.StandInIdleAfter / 4)), "stand-in-passivation");
        return system.ActorOf(PropsOf(() => new EntityParent(id => Entity(id, standIns), services.Log, limits.MaxActive)), "stand-ins");
    }

    private static Props PropsOf<T>(Func<T> make)
        where T : ActorBase => Props.CreateBy(new ActorProducer<T>(make));
}
