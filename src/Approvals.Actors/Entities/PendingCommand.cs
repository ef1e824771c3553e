using System.Diagnostics;
using Akka.Actor;
using Approvals.Actors.Messages;
using Approvals.Domain;

namespace Approvals.Actors.Entities;

/// <summary>A command and the sender that waits for its answer.</summary>
/// <param name="Execute">Null for a timer, because nobody waits for its answer.</param>
/// <param name="IsLate">The command arrived after its time limit, so it has no effect.</param>
internal readonly record struct PendingCommand(ExecuteCommand? Execute, IActorRef Sender, bool IsLate = false)
{
    private static readonly ApprovalCommand Wake = new ApprovalCommand.RunDueTimers();

    public static PendingCommand Timer { get; } = new(null, ActorRefs.Nobody);

    /// <summary>A command that the entity gives itself. As with a timer, nobody waits for its answer.</summary>
    public ApprovalCommand? Own { get; init; }

    /// <summary>The span of this command; null for a timer, and while nobody records traces.</summary>
    public Activity? Span { get; init; }

    /// <summary>
    /// The command to decide. A late command is replaced by one that only runs due timers, so that its answer is confirmed like any other.
    /// </summary>
    public ApprovalCommand Command => Execute is { } execute && !IsLate ? execute.Command : Own ?? Wake;

    public Guid CommandId => Execute?.CommandId ?? Guid.Empty;

    /// <summary>Updates <see cref="IsLate"/>: a command is late when its time limit has passed and it was not applied before.</summary>
    /// <param name="approval">The state before the command.</param>
    public PendingCommand WithLateness(DateTimeOffset now, Approval? approval)
    {
        var isLate = Execute is { } execute && execute.ValidUntil <= now && approval?.HasApplied(execute.CommandId) != true;
        return isLate == IsLate ? this : this with { IsLate = isLate };
    }

    public void Reply(Guid id, Approval? approval, Refusal? refusal, bool changed)
    {
        if (IsLate)
        {
            Fail(CommandFailure.NotDone, "The command timed out before it was processed. No changes were made. Try again.");
        }
        else if (Execute is not null)
        {
            Span?.SetTag("approval.version", approval?.Version).SetTag("approval.refusal", refusal?.Code.ToString()).Stop();
            Sender.Tell(new CommandReply(id, approval, refusal, changed));
        }
    }

    public void Fail(CommandFailure failure, string detail, bool cannotWrite = false)
    {
        if (Execute is null)
            return;
        Span?.SetStatus(ActivityStatusCode.Error, failure.ToString()).Stop();
        Sender.Tell(new CommandFailed(Execute.ApprovalId, failure, detail) { CannotWrite = cannotWrite });
    }

    /// <summary>Sends the command to an entity again, because the state on which it was decided was not the newest.</summary>
    public void SendAgain(IActorRef entity)
    {
        if (Execute is null)
            return;
        Span?.SetTag("approval.decided_again", true).Stop();
        entity.Tell(Execute, Sender);
    }
}
