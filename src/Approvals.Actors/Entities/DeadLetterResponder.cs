using Akka.Actor;
using Akka.Event;
using Approvals.Actors.Messages;

namespace Approvals.Actors.Entities;

/// <summary>
/// Answers commands that no entity took, because the entity stopped while they were in its mailbox: it could not recover, or one of its writes had
/// failed. None of them was started, so nothing was done. Without this answer the gateway would wait for the whole time limit and then report an
/// unknown outcome. It also counts all dead letters.
/// </summary>
internal sealed class DeadLetterResponder(EntityMeters meters) : UntypedActor
{
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            // A shard region that hands a shard over drops the messages that it has kept for the shard.
            case DeadLetter { Message: Dropped dropped }:
                OnReceive(dropped);
                break;
            case AllDeadLetters { Message: ExecuteCommand command } dead:
                meters.RecordDeadLetter(command);
                dead.Sender.Tell(new CommandFailed(command.ApprovalId, CommandFailure.NotTaken, "The approval's actor stopped before it handled this command."));
                break;
            case AllDeadLetters other:
                meters.RecordDeadLetter(other.Message);
                break;
        }
    }
}
