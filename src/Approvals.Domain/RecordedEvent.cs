using Approvals.Domain.Principals;

namespace Approvals.Domain;

/// <summary>
/// An event with its position, time and origin. Actor, channel and address are null if no caller caused the event, but a timer or another event.
/// </summary>
public sealed record RecordedEvent
{
    public required Guid ApprovalId { get; init; }

    /// <summary>Position of the event in its approval: 1, 2, 3 …</summary>
    public required int Version { get; init; }

    /// <summary>By the database's clock, in whole milliseconds.</summary>
    public required DateTimeOffset At { get; init; }

    public required Principal? Actor { get; init; }

    public required Channel? Channel { get; init; }

    /// <summary>The IP address of the caller, if it is known.</summary>
    public required string? Address { get; init; }

    /// <summary>The idempotency key of the command that caused the event.</summary>
    public required IdempotencyRecord? Key { get; init; }

    public required ApprovalEvent Event { get; init; }

    /// <summary>The <see cref="Person.Id"/> of the actor, or null if only the name is known.</summary>
    public Guid? Person { get; init; }

    /// <summary>The names of other people that the actor's credential showed. Null if there were none.</summary>
    public IReadOnlyList<Principal>? Aliases { get; init; }

    /// <summary>
    /// Identifies repeats of the command that caused the event; the state keeps it for some seconds. It is not written to the journal, because it
    /// says nothing about what happened. Empty if no command caused the event, or if nobody repeats the command.
    /// </summary>
    public Guid CommandId { get; init; }
}
