using Approvals.Domain.Holds;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;
using Approvals.Domain.Starting;

namespace Approvals.Domain;

/// <summary>The working state of one decision. Each event that is raised is applied at once, so that the next step sees its effect.</summary>
public sealed class DecisionContext(Guid id, Approval? approval, DateTimeOffset now, Guid commandId)
{
    private readonly List<RecordedEvent> events = [];
    private DateTimeOffset? commitLimit;
    private DateTimeOffset? timerDue;
    private long? freezeChanges;
    private RunStart? start;
    private StartGroup? group;

    public Guid Id { get; } = id;

    /// <summary>In whole milliseconds, because the journal and the state row store no finer times.</summary>
    public DateTimeOffset Now { get; } = Instants.InWholeMilliseconds(now);

    public Approval? Approval { get; private set; } = approval;

    /// <summary>The input of <see cref="SilenceRule"/>. Without it, a timeout never approves.</summary>
    public SilenceEvidence? Evidence { get; init; }

    /// <summary>Null if the freezes are unknown, as in a trial. Rules read them with <see cref="ConsultFreezes"/>.</summary>
    public FreezeSet? Freezes { get; init; }

    /// <summary>The latest time that the decision treats as passed, such as a timer's due time; null if there is none.</summary>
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
        CommitFrom(due);
        if (due > (timerDue ?? DateTimeOffset.MinValue))
            timerDue = due;
        Add(raised, null, null, null, null, Guid.Empty);
    }

    public DecisionResult Conclude(Refusal? refusal) => new(Approval, events, refusal)
    {
        NotBefore = NotBefore,
        NotAfter = NotAfter is null || commitLimit < NotAfter ? commitLimit : NotAfter,
        TimerDue = timerDue,
        FreezeChanges = freezeChanges,
        Start = start,
        Group = group,
        Changed = events.Exists(recorded => recorded.Actor is not null),
    };

    /// <summary>Returns the freezes, and makes the commit fail unless the same freezes are active by the database's clock.</summary>
    internal FreezeSet ConsultFreezes()
    {
        freezeChanges = Freezes?.Changes;
        if (Freezes is not { All.Count: > 0 })
            return FreezeSet.None;
        CommitFrom(Freezes.LastChangeUntil(Now));
        CommitBefore(Freezes.NextChangeAfter(Now));
        return Freezes;
    }

    /// <summary>Gives the approval to a run, and makes the commit fail if another run has it.</summary>
    internal void Claim(string run, bool isFirst)
    {
        var decided = (Approval.Decided)Approval!;
        start = new RunStart(run, decided.UpdatedAt > Now ? decided.UpdatedAt : Now, isFirst);
        Approval = decided with { CollectedBy = run, CollectedAt = isFirst ? start.At : decided.CollectedAt };
    }

    /// <summary>Replaces the concurrency group, and makes the commit fail unless the stored group still has the same revision.</summary>
    internal void ChangeGroup(StartGroup changed)
    {
        group = changed;
        Approval = Approval! with { Group = changed };
    }

    /// <summary>Makes the database reject the result before this time.</summary>
    internal void CommitFrom(DateTimeOffset? time)
    {
        if (time > (NotBefore ?? DateTimeOffset.MinValue))
            NotBefore = time;
    }

    /// <summary>Makes the database reject the result from this time on.</summary>
    internal void CommitBefore(DateTimeOffset? time)
    {
        if (time < (commitLimit ?? DateTimeOffset.MaxValue))
            commitLimit = time;
    }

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
