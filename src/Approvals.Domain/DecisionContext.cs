using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;

namespace Approvals.Domain;

/// <summary>The working state of one decision. Each event that is raised is applied at once, so that the next step sees its effect.</summary>
public sealed class DecisionContext(Guid id, Approval? approval, DateTimeOffset now, Guid commandId)
{
    private readonly List<RecordedEvent> events = [];

    public Guid Id { get; } = id;

    /// <summary>In whole milliseconds, because the journal and the state row store no finer times.</summary>
    public DateTimeOffset Now { get; } = new(now.UtcTicks - now.UtcTicks % TimeSpan.TicksPerMillisecond, TimeSpan.Zero);

    public Approval? Approval { get; private set; } = approval;

    /// <summary>The input of <see cref="SilenceRule"/>. Without it, a timeout never approves.</summary>
    public SilenceEvidence? Evidence { get; init; }

    /// <summary>The latest due time of the timers that were applied; null if there were none.</summary>
    public DateTimeOffset? NotBefore { get; private set; }

    /// <summary>True if this command has had its effect within the last seconds.</summary>
    public bool IsRepeat => commandId != Guid.Empty && Approval?.HasApplied(commandId) == true;

    public Approval.Pending Pending => (Approval.Pending)Approval!;

    /// <summary>
    /// The deadline that was ahead when the command was decided; null if there was none, or if a timer had ended the approval before.
    /// </summary>
    public DateTimeOffset? NotAfter { get; set; }

    /// <summary>Raises the event that is the effect of a command, and keeps the idempotency key of the command with it.</summary>
    public GuardResult Accept(ApprovalCommand command, Caller caller, ApprovalEvent effect)
    {
        var key = command.Key is { } sent ? new IdempotencyRecord(sent.Scope, sent.BodyHash) : null;
        Add(effect, Approval?.NameOf(caller) ?? caller.Name, caller.Channel, caller.Address, key, commandId, caller.Person);
        return GuardResult.Done;
    }

    /// <summary>Raises an event that a timer caused, or that follows from another event.</summary>
    /// <param name="due">When the timer was due: the database rejects the events before this time.</param>
    public void Raise(ApprovalEvent raised, DateTimeOffset? due = null)
    {
        if (due > (NotBefore ?? DateTimeOffset.MinValue))
            NotBefore = due;
        Add(raised, null, null, null, null, Guid.Empty);
    }

    public DecisionResult Conclude(Refusal? refusal) =>
        new(Approval, events, refusal) { NotBefore = NotBefore, NotAfter = NotAfter, Changed = events.Exists(recorded => recorded.Actor is not null) };

    private void Add(ApprovalEvent raised, Principal? actor, Channel? channel, string? address, IdempotencyRecord? key, Guid source, Person? person = null)
    {
        var at = Approval is { } known && known.UpdatedAt > Now ? known.UpdatedAt : Now;
        var recorded = new RecordedEvent
        {
            ApprovalId = Id,
            Version = (Approval?.Version ?? 0) + 1,
            At = at,
            Actor = actor,
            Channel = channel,
            Address = address,
            Key = key,
            Event = raised,
            CommandId = source,
            Person = person?.Id,
            // Only where it keeps somebody from voting, because a name in the event of an erasure could never be erased.
            Aliases = raised is ApprovalEvent.Requested or ApprovalEvent.VoteCast or ApprovalEvent.Delegated ? person?.CredentialAliases : null,
        };
        Approval = Evolver.Evolve(Approval, recorded);
        events.Add(recorded);
    }
}
