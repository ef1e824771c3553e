using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Persistence;
using Approvals.Actors.Messages;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Silence;
using Approvals.Domain.Timers;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Entities;

/// <summary>
/// The entity of one active approval: recover, decide, persist, evolve, reply. Only one write is in progress at a time. Commands that arrive
/// meanwhile wait, and are decided together for the next write. Safety does not depend on the entity's memory: the database checks the version with
/// every statement, and after a rejection the entity recovers from the state row and decides again.
/// </summary>
internal sealed class ApprovalEntity : UntypedPersistentActor, IWithTimers
{
    /// <summary>
    /// The entity sets no timer for a later time. <see cref="Approvals.Actors.Timers.DueScanner"/> finds it, as it finds the timers of passive
    /// approvals.
    /// </summary>
    private static readonly TimeSpan Horizon = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan SilenceRetry = TimeSpan.FromSeconds(1);

    private const string Stopped = "The approval's actor was stopped.";

    private static readonly object DueTimer = new();

    /// <summary>The snapshot store is not read, because the state row replaces snapshots.</summary>
    private static readonly Recovery FromStateRow = new(SnapshotSelectionCriteria.None);

    private readonly Guid id;
    private readonly EntityServices services;
    private readonly ActiveEntity active;
    private readonly Action<PersistedEvent> acknowledge;
    private Approval? state;

    /// <summary>
    /// The arrival number of the newest command that had arrived when the last confirming statement began. The recovery reads the state after the
    /// entity was created, so it confirms the state for all commands before. The recovery of a newly generated id reads nothing, so it confirms
    /// nothing. Neither does a recovery confirm a state that a synchronous standby may lack.
    /// </summary>
    private long confirmedFor;

    private EntityCommit? inProgress;
    private List<PendingCommand> waiting = [];
    private WriteRejectedException? rejected;
    private DateTimeOffset? timerSetFor;
    private bool isStopping;

    /// <summary>The read of the evidence that is in progress; null if there is none. Commands wait for it as for a write.</summary>
    private object? silenceRead;

    public ApprovalEntity(Guid id, EntityServices services)
    {
        this.id = id;
        this.services = services;
        PersistenceId = id.ToString("D");
        acknowledge = Acknowledge;
        confirmedFor = services.NewIds.Contains(id) ? 0 : ArrivalCounter.Last;
        active = services.Active.Add(id, Self);
    }

    public override string PersistenceId { get; }

    public override Recovery Recovery => FromStateRow;

    public ITimerScheduler Timers { get; set; } = null!;

    private bool IsIdle => inProgress is null && silenceRead is null;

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
                SetTimer();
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
                timerSetFor = null;
                Take(PendingCommand.Timer);
                break;
            case CheckAnswered answered when ReferenceEquals(answered.Commit, inProgress):
                OnCheckAnswered(answered.Commit, answered.Result);
                break;
            case CheckFailed failed when ReferenceEquals(failed.Commit, inProgress):
                // A check writes nothing, so the entity's state is as valid as before.
                inProgress = null;
                Fail(failed.Commit, failed.Failure);
                // A timer that fired during the check has failed with the waiting commands.
                SetTimer();
                StopWhenDone();
                break;
            case SilenceChecked answer when ReferenceEquals(answer.Read, silenceRead):
                OnSilenceChecked(answer);
                break;
            case ApprovalChanged changed when IsIdle && state is { } known && known.Version < changed.Version:
            case EntitySignal.Leave when IsIdle:
                Passivate();
                break;
            case StopEntity:
                isStopping = true;
                // From now on the gateway sends commands to the shard region, which keeps them for the next entity.
                services.Active.Remove(active);
                StopWhenDone();
                break;
            case ApprovalChanged or EntitySignal.Leave or CheckAnswered or CheckFailed or SilenceChecked:
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        var commit = inProgress!;
        inProgress = null;
        if (cause is WriteRejectedException rejection)
            Reject(commit, rejection);
        commit.FailAll(CommandFailure.Fault, cause.Message);
        SendAgain(waiting);
        throw new InvalidOperationException("The journal rejected a write without giving a reason.", cause);
    }

    /// <summary>
    /// It is unknown whether the write was committed. Akka stops the entity after this call, and the next command starts a new one.
    /// </summary>
    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr)
    {
        if (inProgress is not { } commit)
            return;
        inProgress = null;
        Fail(commit, cause);
    }

    protected override void OnRecoveryFailure(Exception reason, object? message = null)
    {
        // The storage logs that the database does not answer. DeadLetterResponder answers the waiting senders, because the entity stops now.
        if (reason is JournalException)
            return;
        if (reason is RecoveryTimedOutException)
            services.Log.LogWarning("Timed out loading approval {ApprovalId}; the next command will load it again", id);
        else
            services.Log.LogError(reason, "Approval {ApprovalId} could not be recovered", id);
    }

    /// <summary>
    /// The parent or shard that sent <see cref="StopEntity"/> keeps all commands until this actor stops, so the new incarnation needs the message
    /// again.
    /// </summary>
    protected override void PreRestart(Exception reason, object message)
    {
        if (isStopping)
            Self.Tell(StopEntity.Instance);
        base.PreRestart(reason, message);
    }

    protected override void PostRestart(Exception reason)
    {
        rejected = reason as WriteRejectedException;
        // Another writer was first, and the approval is now active there. A stand-in answers the commands that it has received, and then stops.
        if (rejected is not null && services.IsStandIn)
            Passivate();
        base.PostRestart(reason);
    }

    protected override void PostStop()
    {
        services.Active.Remove(active);
        // The actor was stopped from outside, for example at the end of the process.
        if (inProgress is { } commit)
            Fail(commit, new JournalUnavailableException(Stopped));
        else if (silenceRead is not null)
            waiting.ForEach(request => request.Fail(CommandFailure.NotDone, Stopped));
        base.PostStop();
    }

    /// <summary>
    /// A failed check wrote nothing. The outcome of a failed write is unknown, unless the journal reports that it did not send the write.
    /// </summary>
    private void Fail(EntityCommit commit, Exception failure)
    {
        var notDone = failure is JournalOverloadedException ? CommandFailure.Overloaded : CommandFailure.NotDone;
        var isUnknown = !commit.Entry.IsCheck && failure is not JournalOverloadedException;
        commit.FailAll(isUnknown ? CommandFailure.OutcomeUnknown : notDone, failure.Message);
        waiting.ForEach(request => request.Fail(notDone, failure.Message));
        waiting = [];
    }

    private void Take(PendingCommand request)
    {
        if (IsIdle)
            Decide([request]);
        else if (waiting.Count < services.Options.MailboxCapacity)
            waiting.Add(request);
        else
            request.Fail(CommandFailure.Overloaded, "Too many commands are queued for this approval. No changes were made. Try again later.");
    }

    private void Decide(List<PendingCommand> requests)
    {
        var now = services.Clock.Now;
        if (services.Silence is not { } silence || !SilenceRule.IsDue(state, now))
        {
            Decide(requests, now, evidence: null);
            return;
        }

        var read = silenceRead = new object();
        waiting = requests;
        _ = silence.ReadAsync(state!, CancellationToken.None).WaitAsync(services.Options.AppendTimeout).PipeTo(
            Self, success: evidence => new SilenceChecked(read, evidence, null), failure: fault => new SilenceChecked(read, null, fault));
    }

    private void OnSilenceChecked(SilenceChecked answer)
    {
        var requests = waiting;
        waiting = [];
        silenceRead = null;
        if (answer.Failure is { } failure)
        {
            services.Log.LogWarning("The timeout of approval {ApprovalId} is delayed: {Reason}", id, failure.Message);
            requests.ForEach(request => request.Fail(CommandFailure.NotDone, failure.Message));
            Timers.StartSingleTimer(DueTimer, EntitySignal.Due.Instance, SilenceRetry);
        }
        else
        {
            Decide(requests, services.Clock.Now, answer.Evidence);
        }

        StopWhenDone();
    }

    private void Decide(List<PendingCommand> requests, DateTimeOffset now, SilenceEvidence? evidence)
    {
        EntityCommit commit;
        try
        {
            commit = new EntityCommit(id, state, requests, services, now, evidence);
            if (commit.HasEvents)
            {
                Write(commit);
                return;
            }
        }
        catch (Exception fault)
        {
            requests.ForEach(request => request.Fail(CommandFailure.Fault, fault.Message));
            throw;
        }

        if (IsConfirmed(requests))
        {
            rejected = null;
            commit.Reply();
            SetTimer();
        }
        else if (commit.After is null)
            StartAgain(requests);
        else
            Check(commit);
    }

    /// <summary>
    /// True when the last statement that confirmed the state began after all these commands had arrived. Then their answers need no further check.
    /// </summary>
    private bool IsConfirmed(List<PendingCommand> requests) => requests.TrueForAll(request => request.Execute is not { } execute || execute.Arrival <= confirmedFor);

    private void Write(EntityCommit commit)
    {
        var events = new PersistedEvent[commit.Entry.Rows.Count];
        for (var i = 0; i < events.Length; i++)
            events[i] = new PersistedEvent(commit, i);
        inProgress = commit;
        PersistAllAsync(events, acknowledge);
    }

    /// <summary>Calls the journal directly, because a check writes nothing and need not wait for Akka's ordered acknowledgements.</summary>
    private void Check(EntityCommit commit)
    {
        inProgress = commit;
        _ = services.Journal.AppendAsync(commit.Entry, CancellationToken.None).WaitAsync(services.Options.AppendTimeout).PipeTo(
            Self, success: result => new CheckAnswered(commit, result), failure: failure => new CheckFailed(commit, failure));
    }

    private void Acknowledge(PersistedEvent persisted)
    {
        var commit = persisted.Commit;
        if (++commit.Acknowledged == commit.Entry.Rows.Count)
            Accept(commit);
    }

    private void OnCheckAnswered(EntityCommit check, AppendResult result)
    {
        inProgress = null;
        if (result.Rejection is { } reason)
        {
            services.Clock.Correct(result.DatabaseTime, check.BeganAt);
            Reject(check, new WriteRejectedException(reason, result.DatabaseTime));
        }

        services.Clock.Observe(result.DatabaseTime, check.BeganAt);
        Accept(check);
    }

    private void Accept(EntityCommit commit)
    {
        inProgress = null;
        rejected = null;
        confirmedFor = commit.LastArrival;
        var decides = state is not Approval.Decided && commit.After is Approval.Decided;
        if (!commit.Entry.IsCheck)
        {
            state = commit.Entry.After;
            active.IsTerminal = state is not Approval.Pending;
        }

        commit.Complete();
        SetTimer();
        if (waiting.Count > 0)
        {
            var next = waiting;
            waiting = [];
            Decide(next);
        }
        else if (decides)
        {
            // Hardly anything follows a decision, so we leave at once. Entities that wait for the next pass of Passivation outlive several garbage
            // collections, which then take twice as long.
            Passivate();
        }

        StopWhenDone();
    }

    /// <summary>Restarts the entity, which then recovers and decides the same commands again.</summary>
    private void Reject(EntityCommit commit, WriteRejectedException rejection)
    {
        services.Meters.RecordConflict(commit);
        services.Log.LogDebug("The journal rejected a write to approval {ApprovalId} at version {Version}: {Reason}", id, commit.Entry.ExpectedVersion, rejection.Reason);
        var again = rejection.After(rejected?.InARow ?? 0);
        if (again.InARow >= services.Options.MaxRejections)
        {
            commit.FailAll(CommandFailure.NotDone, $"The approval changed {again.InARow} times while the command was being processed. Try again.");
            SendAgain(waiting);
            throw rejection;
        }

        var (create, self) = (commit.Requests[0], Self);
        // If no other approval has the key, then this create was already committed or its id is taken, and the entity finds that in the state row.
        if (rejection.Reason == Rejection.Key)
            _ = commit.AnswerFromHolderAsync(create, () => create.SendAgain(self));
        // Only who sent it can judge the request again.
        if (rejection.Reason == Rejection.Judgement)
            create.Reply(id, null, Refusal.StaleCreate, changed: false);
        SendAgain(rejection.Reason is Rejection.Key or Rejection.Judgement ? commit.Requests.Skip(1) : commit.Requests);
        SendAgain(waiting);
        throw again;
    }

    private void StartAgain(List<PendingCommand> requests)
    {
        SendAgain(requests);
        throw new WriteRejectedException(Rejection.Version, services.Clock.Now);
    }

    /// <summary>
    /// Sends the commands to this actor again with their original senders, so that the next incarnation decides them after its recovery. Timers are
    /// not sent, because the recovery sets them again from the state.
    /// </summary>
    private void SendAgain(IEnumerable<PendingCommand> requests)
    {
        foreach (var request in requests)
            request.SendAgain(Self);
        if (ReferenceEquals(requests, waiting))
            waiting = [];
    }

    /// <summary>
    /// Sets the timer for the next due time. The timer only sends a signal, and the entity then decides what is due. A stand-in sets it
    /// too, because the host of the shard does not learn of the stand-in's commit until its next scan.
    /// </summary>
    private void SetTimer()
    {
        if (ApprovalTimers.Upcoming(state) is not [var timer, ..] || DelayUntil(timer.At) is var delay && delay > Horizon)
        {
            if (timerSetFor is not null)
                Timers.Cancel(DueTimer);
            timerSetFor = null;
            return;
        }

        if (timer.At == timerSetFor)
            return;
        timerSetFor = timer.At;
        Timers.StartSingleTimer(DueTimer, EntitySignal.Due.Instance, delay);
    }

    private TimeSpan DelayUntil(DateTimeOffset due)
    {
        // The estimate of the database's clock is not exact, so one more millisecond avoids a rejected attempt. After a rejection for time the
        // database's own time is known.
        var delay = rejected is { Reason: Rejection.Time } early
            ? due - early.DatabaseTime + TimeSpan.FromMilliseconds(5)
            : due - services.Clock.Now + TimeSpan.FromMilliseconds(1);
        return delay > TimeSpan.Zero ? delay : TimeSpan.Zero;
    }

    private static void Passivate() => Context.Parent.Tell(new Passivate(StopEntity.Instance));

    private void StopWhenDone()
    {
        if (isStopping && IsIdle)
            Context.Stop(Self);
    }

    private sealed record CheckAnswered(EntityCommit Commit, AppendResult Result);

    private sealed record SilenceChecked(object Read, SilenceEvidence? Evidence, Exception? Failure);

    private sealed record CheckFailed(EntityCommit Commit, Exception Failure);
}
