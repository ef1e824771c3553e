using Akka.Actor;
using Akka.Cluster.Sharding;
using Approvals.Actors.Messages;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Entities;

/// <summary>
/// The parent of local entities: of all entities in a process without a cluster, or of the stand-ins in a cluster. It creates a child for each id at
/// the first message. A child that asks for its passivation receives its stop message, and messages that arrive meanwhile wait for its successor.
/// </summary>
/// <param name="capacity">Maximum number of children. A command that needs one more is refused.</param>
internal sealed class EntityParent(Func<Guid, Props> props, ILogger log, int capacity) : UntypedActor
{
    private readonly Dictionary<Guid, Child> children = [];

    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(-1, -1, Decide, loggingEnabled: false);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ApprovalChanged changed:
                if (children.TryGetValue(changed.ApprovalId, out var known) && known.HeldBack is null)
                    known.Ref.Forward(message);
                break;
            case IWithApprovalId addressed:
                Route(addressed.ApprovalId, message, Sender);
                break;
            case Passivate passivate when children.TryGetValue(IdOf(Sender), out var leaving):
                leaving.HeldBack ??= [];
                Sender.Tell(passivate.StopMessage);
                break;
            case Terminated terminated:
                StartSuccessor(IdOf(terminated.ActorRef));
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private static Guid IdOf(IActorRef child) => Guid.TryParse(child.Path.Name, out var id) ? id : Guid.Empty;

    private void Route(Guid id, object message, IActorRef sender)
    {
        if (!children.TryGetValue(id, out var child))
        {
            if (children.Count >= capacity)
            {
                sender.Tell(new CommandFailed(id, CommandFailure.NotTaken, "This node has too many approvals in memory. No changes were made. Try again later."));
                return;
            }

            children.Add(id, child = new Child(Context.Watch(Context.ActorOf(props(id), id.ToString("D")))));
        }

        if (child.HeldBack is { } heldBack)
            heldBack.Add((message, sender));
        else
            child.Ref.Tell(message, sender);
    }

    private void StartSuccessor(Guid id)
    {
        if (!children.Remove(id, out var ended))
            return;
        foreach (var (message, sender) in ended.HeldBack ?? [])
            Route(id, message, sender);
    }

    private Directive Decide(Exception failure)
    {
        // A rejected write is no error, and the entity has logged it in one line.
        if (failure is not WriteRejectedException)
            log.LogError(failure, "The actor for approval {ApprovalId} failed and is restarting", IdOf(Sender));
        return Directive.Restart;
    }

    private sealed class Child(IActorRef self)
    {
        public IActorRef Ref => self;

        /// <summary>The messages that arrived after the child had asked for its passivation; null if it has not.</summary>
        public List<(object Message, IActorRef Sender)>? HeldBack { get; set; }
    }
}
