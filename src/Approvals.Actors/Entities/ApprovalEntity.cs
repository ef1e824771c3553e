using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Persistence;
using Approvals.Actors.Messages;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Silence;
using Approvals.Domain.Starting;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Entities;

/// <summary>
/// The entity of one active approval: recover, decide, persist, evolve, reply. Only one write is in progress at a time. Commands that
/// arrive meanwhile wait, and are decided together for the next write. Safety does not depend on the entity's memory: the database checks
/// the version with every statement, and after a rejection the entity recovers from the state row and decides again.
/// </summary>
internal sealed class ApprovalEntity : UntypedPersistentActor, IWithTimers
{
    private const string Stopped = "The approval's actor was stopped.";
    private const string QueueFull = "Too many commands are queued for this approval. No changes were made. Try again later.";

    /// <summary>The snapshot store is not read, because the state row replaces snapshots.</summary>
    private static readonly Recovery FromStateRow = new(SnapshotSelectionCriteria.None);

    private readonly Guid id;
    private readonly EntityServices services;
    private readonly ActiveEntity active;
    private readonly Action<PersistedEvent> acknowledge;
    private EntityTimer timer;
    private Approval? state;

    /// <summary>
    /// The arrival number of the newest command when the last confirming statement began. The recovery reads the state after the entity
    /// was created, so it confirms the state for all earlier commands. It confirms nothing for a newly generated ID, which it does not
    /// read, or if a synchronous standby may lack the state.
    /// </summary>
    private long confirmedFor;

    private EntityCommit? inProgress;

    /// <summary>The read that is in progress; null if there is none. Commands wait for it as they do for a write.</summary>
    private EvidenceRead? evidenceRead;

    private List<PendingCommand> waiting = [];
    private WriteRejectedException? rejected;
    private bool isStopping;

    public ApprovalEntity(Guid id, EntityServices services)
    {
        this.id = id;
        this.services = services;
        PersistenceId = id.ToString("D");
        acknowledge = Acknowledge;
        timer = new EntityTimer(Timers, services.Clock);
        confirmedFor = services.NewIds.Contains(id) ? 0 : ArrivalCounter.Last;
        active = services.Active.Add(id, Self);
    }

    public override string PersistenceId { get; }

    public override Recovery Recovery => FromStateRow;

    public ITimerScheduler Timers { get; set; } = null!;

    private bool IsIdle => inProgress is null && evidenceRead is null;

    protected override void OnRecover(object message)
    {
        switch (message)
        {
            case RecoveredState recovered:
                state = recovered.Approval;
                if (services.Reads.HasStandby)
                    confirmedFor = 0;
                break;
            case RecoveryCompleted:
                active.IsTerminal = state is not Approval.Pending;
                timer.Set(state, rejected);
                break;
        }
    }

    protected override void OnCommand(object message)
    {
        switch (message)
        {
            case ExecuteCommand execute:
                active.Use(services.Time.GetTimestamp());
                Take(new PendingCommand(execute, Sender) { Span = EntityTraces.StartCommand(execute) });
                break;
            case EntitySignal.Due:
                timer.OnFired();
                Take(PendingCommand.Timer);
                break;
            case EvidenceRead.Answered answer when ReferenceEquals(answer.Read, evidenceRead):
                OnEvidenceRead(answer);
                break;
            case StateCheck.Answered answered when ReferenceEquals(answered.Commit, inProgress):
                OnCheckAnswered(answered.Commit, answered.Result);
                break;
            case StateCheck.Failed failed when ReferenceEquals(failed.Commit, inProgress):
                OnCheckFailed(failed.Commit, failed.Failure);
                break;
            case ApprovalChanged changed when IsIdle && state?.Version < changed.Version:
            case EntitySignal.Leave when IsIdle:
                Passivate();
                break;
            case StopEntity:
                isStopping = true;
                // From now on the gateway sends commands to the shard region, which keeps them for the next entity.
                services.Active.Remove(active);
                StopWhenDone();
                break;
            case ApprovalChanged or EntitySignal.Leave or EvidenceRead.Answered or StateCheck.Answered or StateCheck.Failed:
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Take(PendingCommand request)
    {
        if (IsIdle)
            Begin([request]);
        else if (waiting.Count < services.Options.MailboxCapacity)
            waiting.Add(request);
        else
            request.Fail(CommandFailure.Overloaded, QueueFull);
        active.Queued = waiting.Count;
    }

    /// <summary>Decides the commands immediately, unless evidence must be read first.</summary>
    private void Begin(List<PendingCommand> requests)
    {
        // The freezes are read before the clock, so that a release is never dated before its lift.
        var freezes = services.Reads.Freezes;
        var now = services.Clock.Now;
        if (!EvidenceRead.IsNeeded(state, requests, services, now))
        {
            Decide(requests, freezes, now, evidence: null, group: null);
            return;
        }

        waiting = requests;
        active.Queued = waiting.Count;
        evidenceRead = new EvidenceRead();
        evidenceRead.Start(state!, services, now, Self);
    }

    private void Decide(List<PendingCommand> requests, FreezeSet freezes, DateTimeOffset now, SilenceEvidence? evidence, StartGroup? group)
    {
        // Other entities change the group, so it is valid only for the commands for which it was read.
        if (state is not null && !ReferenceEquals(state.Group, group))
            state = state with { Group = group };
        EntityCommit commit;
        try
        {
            commit = new EntityCommit(id, state, requests, services, now, evidence, freezes);
            if (commit.HasEvents)
            {
                PersistEvents(commit);
                return;
            }
        }
        catch (Exception fault)
        {
            UncommittedCommands.Fail(requests, CommandFailure.Fault, fault.Message);
            throw;
        }

        // A start or a result without an event also takes this path. Its check writes the claim and the group.
        if (commit.DependsOnFreezes || commit.ChangesGroup || StateCheck.IsNeeded(requests, confirmedFor))
        {
            Check(commit);
            return;
        }

        rejected = null;
        commit.Reply();
        timer.Set(state, rejected);
    }

    private void PersistEvents(EntityCommit commit)
    {
        var events = new PersistedEvent[commit.Entry.Rows.Count];
        for (var i = 0; i < events.Length; i++)
            events[i] = new PersistedEvent(commit, i);
        inProgress = commit;
        PersistAllAsync(events, acknowledge);
    }

    private void Acknowledge(PersistedEvent persisted)
    {
        var commit = persisted.Commit;
        if (++commit.Acknowledged == commit.Entry.Rows.Count)
            OnAccepted(commit);
    }

    private void OnAccepted(EntityCommit commit)
    {
        var decides = state is not Approval.Decided && commit.After is Approval.Decided;
        Evolve(commit);
        commit.Complete();
        timer.Set(state, rejected);

        // Few commands follow a decision or a start, so the entity leaves immediately. If it waited for the next pass of Passivation, it
        // would outlive several garbage collections, which would then take twice as long.
        if (waiting.Count > 0)
            Begin(TakeWaiting());
        else if (decides || commit.Entry.Start is not null)
            Passivate();
        StopWhenDone();
    }

    private void Evolve(EntityCommit commit)
    {
        inProgress = null;
        rejected = null;
        confirmedFor = commit.LastArrival;
        if (commit.Entry.IsCheck)
            return;
        state = commit.Entry.After;
        active.IsTerminal = state is not Approval.Pending;
    }

    private void OnEvidenceRead(EvidenceRead.Answered answer)
    {
        var requests = TakeWaiting();
        evidenceRead = null;
        if (answer.Failure is { } failure)
        {
            services.Log.LogWarning("The timeout or release of approval {ApprovalId} is delayed: {Reason}", id, failure.Message);
            UncommittedCommands.Fail(requests, CommandFailure.NotDone, failure.Message);
            timer.Retry();
        }
        else
        {
            DecideWith(answer, requests);
        }

        StopWhenDone();
    }

    private void DecideWith(EvidenceRead.Answered answer, List<PendingCommand> requests)
    {
        var freezes = services.Reads.Freezes;
        var now = services.Clock.Now;
        // The deadline can pass while only the group is being read.
        if (answer.Silence is null && EvidenceRead.NeedsSilence(state!, services, now))
        {
            Begin(requests);
            return;
        }

        if (answer.Withdrawal is { } withdrawal)
            requests.Insert(0, PendingCommand.Timer with { Own = withdrawal });
        Decide(requests, freezes, now, answer.Silence, answer.Group);
    }

    private void Check(EntityCommit commit)
    {
        // Without an approval there is no version to check, so only another recovery can confirm the reply.
        if (commit.After is null)
        {
            UncommittedCommands.SendAgain(commit.Requests, Self);
            throw new WriteRejectedException(Rejection.Version, services.Clock.Now);
        }

        inProgress = commit;
        StateCheck.Start(commit, services, Self);
    }

    private void OnCheckAnswered(EntityCommit check, AppendResult result)
    {
        inProgress = null;
        if (result.Rejection is { } reason)
        {
            services.Clock.Correct(result.DatabaseTime, check.BeganAt);
            throw PrepareRestart(check, new WriteRejectedException(reason, result.DatabaseTime));
        }

        services.Clock.Observe(result.DatabaseTime, check.BeganAt);
        OnAccepted(check);
    }

    /// <summary>A check appends no event, so the entity's state is as valid as before.</summary>
    private void OnCheckFailed(EntityCommit check, Exception failure)
    {
        inProgress = null;
        UncommittedCommands.Fail(check, TakeWaiting(), failure);
        // A timer that fired during the check has failed with the waiting commands.
        timer.Set(state, rejected);
        StopWhenDone();
    }

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        var commit = inProgress!;
        inProgress = null;
        if (cause is WriteRejectedException rejection)
            throw PrepareRestart(commit, rejection);
        commit.FailAll(CommandFailure.Fault, cause.Message);
        UncommittedCommands.SendAgain(TakeWaiting(), Self);
        throw new InvalidOperationException("The journal rejected a write without giving a reason.", cause);
    }

    /// <summary>The write may have been committed. Akka stops the entity after this call, and the next command starts a new one.</summary>
    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr)
    {
        if (inProgress is not { } commit)
            return;
        inProgress = null;
        UncommittedCommands.Fail(commit, TakeWaiting(), cause);
    }

    protected override void OnRecoveryFailure(Exception reason, object? message = null)
    {
        // Storage logs that the database does not answer. DeadLetterResponder answers the senders, because the entity stops now.
        if (reason is JournalException)
            return;
        if (reason is RecoveryTimedOutException)
            services.Log.LogWarning("Timed out loading approval {ApprovalId}; the next command will load it again", id);
        else
            services.Log.LogError(reason, "Approval {ApprovalId} could not be recovered", id);
    }

    protected override void PreRestart(Exception reason, object message)
    {
        // The parent or shard that sent StopEntity keeps all commands until this actor stops, so the new incarnation needs it again.
        if (isStopping)
            Self.Tell(StopEntity.Instance);
        base.PreRestart(reason, message);
    }

    protected override void PostRestart(Exception reason)
    {
        services.Meters.RecordRestart(reason);
        rejected = reason as WriteRejectedException;
        // Another writer was first, so the approval is active there. A stand-in answers the commands that it has received, and stops.
        if (rejected is not null && services.IsStandIn)
            Passivate();
        base.PostRestart(reason);
    }

    protected override void PostStop()
    {
        services.Active.Remove(active);
        // The actor was stopped from outside, for example at the end of the process.
        if (inProgress is { } commit)
            UncommittedCommands.Fail(commit, TakeWaiting(), new JournalUnavailableException(Stopped));
        else if (evidenceRead is not null)
            UncommittedCommands.Fail(waiting, CommandFailure.NotDone, Stopped);
        base.PostStop();
    }

    /// <summary>Hands the commands to the next incarnation, which recovers and decides them again.</summary>
    /// <returns>The exception that restarts the entity.</returns>
    private WriteRejectedException PrepareRestart(EntityCommit commit, WriteRejectedException rejection)
    {
        var cause = UncommittedCommands.Retry(id, commit, rejection, rejected?.InARow ?? 0, services, Self);
        UncommittedCommands.SendAgain(TakeWaiting(), Self);
        return cause;
    }

    private List<PendingCommand> TakeWaiting()
    {
        var taken = waiting;
        waiting = [];
        active.Queued = 0;
        return taken;
    }

    private static void Passivate() => Context.Parent.Tell(new Passivate(StopEntity.Instance));

    private void StopWhenDone()
    {
        if (isStopping && IsIdle)
            Context.Stop(Self);
    }
}
