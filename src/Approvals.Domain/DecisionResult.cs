using Approvals.Domain.Starting;

namespace Approvals.Domain;

/// <summary>The result of one command: its events and the state after them. A repeat or a refusal has no events, unless timers were due.</summary>
/// <param name="After">The state that follows; null if there is no such approval.</param>
/// <param name="Refusal">Null if the command was carried out, now or before.</param>
public sealed record DecisionResult(Approval? After, IReadOnlyList<RecordedEvent> Events, Refusal? Refusal)
{
    /// <summary>The database rejects the events before this time, such as a timer's due time or the end of a hold.</summary>
    public required DateTimeOffset? NotBefore { get; init; }

    /// <summary>The database rejects the result from this time on, such as the deadline or the start of a freeze.</summary>
    public required DateTimeOffset? NotAfter { get; init; }

    /// <summary>The latest due time of the deadlines, reminders and escalations that were applied; null if there were none.</summary>
    public DateTimeOffset? TimerDue { get; init; }

    /// <summary>The freeze counter that the database must still have; null if the result does not depend on freezes.</summary>
    public long? FreezeChanges { get; init; }

    /// <summary>The claim that must be committed, even without events; null if the command starts nothing.</summary>
    public RunStart? Start { get; init; }

    /// <summary>The group to commit, even without events, and the revision that the database must have. Null for none.</summary>
    public StartGroup? Group { get; init; }

    /// <summary>
    /// True if the command itself had an effect. False if only timers had one, so that the caller learns that the command was a repeat.
    /// </summary>
    public required bool Changed { get; init; }
}
