using Approvals.Domain.Holds;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Starting;

/// <summary>The rules for starting the approved action.</summary>
public static class StartRules
{
    private static readonly StartVerdict Go = new StartVerdict.Go();

    private static readonly Refusal NotRequester =
        new(RefusalCode.Forbidden, "Only the requester can start the action or collect the decision.");

    /// <summary>
    /// The only answer to "may the action start now?". An earlier use makes no difference, except that no newer request supersedes a
    /// claimed approval, because the question may be about the run that has claimed it.
    /// </summary>
    /// <param name="now">The database's time.</param>
    public static StartVerdict Judge(Approval approval, StartFacts facts, DateTimeOffset now)
    {
        approval = facts.ApplyTo(approval);
        return Judge(approval, facts.Freezes, now, IsUnclaimed(approval) ? OrderRefusalOf(approval, facts, run: null) : null);
    }

    /// <summary>The newer request that keeps an approval from being used or replayed; null if there is none.</summary>
    internal static Guid? SuccessorOf(Approval approval, StartFacts facts) =>
        IsUnclaimed(approval) ? facts.Group?.SuccessorOf(approval, run: null) : null;

    /// <summary>The answer for a start or a collection by one run. A caller who can never start does not wait.</summary>
    public static StartVerdict Judge(Approval approval, StartFacts facts, DateTimeOffset now, ApprovalCommand.Start command)
    {
        var run = RunOf(approval, facts, command);
        var isTaken = facts.CollectedBy is { } owner && owner != run;
        var verdict = isTaken ? Judge(approval, facts, now) : JudgeForRun(approval, facts, now, run);
        if (!approval.IsRequester(command.Caller))
            return new StartVerdict.Stop(verdict.Status, NotRequester);
        if (isTaken && verdict is not StartVerdict.Stop)
            return new StartVerdict.Stop(verdict.Status, Refusal.AlreadyCollected);

        if (verdict is not StartVerdict.Go || command.IsCollection)
            return verdict;

        // A replay of this request may hold the group under another run.
        var running = facts.Group?.WithoutHoldOf(approval.Id).RunningBeside(run);
        return running is null ? verdict : new StartVerdict.Wait(Refusal.InProgress(approval.Id, running.Id));
    }

    /// <summary>True if the request has not started, and can start now or after a wait.</summary>
    public static bool CanStillStart(Approval approval, StartFacts facts, DateTimeOffset now) =>
        approval is Approval.Pending or Approval.Decided { IsUnused: true }
        && JudgeForRun(approval, facts, now, run: null) is not StartVerdict.Stop;

    /// <summary>The answer for something new that a run does under the approval. A newer start by another run stops it.</summary>
    /// <param name="run">Null if the run is unknown.</param>
    internal static StartVerdict JudgeForRun(Approval approval, StartFacts facts, DateTimeOffset now, string? run) =>
        Judge(facts.ApplyTo(approval), facts.Freezes, now, OrderRefusalOf(approval, facts, run));

    internal static GuardResult Start(DecisionContext context, ApprovalCommand.Start command, StartFacts facts)
    {
        if (Guard.MustBeVisible(context, command.Caller) is { } hidden)
            return hidden;
        context.ConsultFreezes();
        var verdict = Judge(context.Approval!, facts, context.Now, command);
        if (verdict.Refusal is { } refusal)
            return GuardResult.Refused(refusal);

        var approval = (Approval.Decided)context.Approval!;
        if (MustHaveBaseline(approval, facts) is { } unread)
            return unread;

        var baseline = Baseline.IsNeededToStart(approval) ? facts.Group!.Baseline : null;
        context.CommitBefore(approval.ValidUntil);
        // Such a start promises nothing and has no order to record.
        var isOnlyCheck = command is { LeavesUnclaimed: true, ReportsResult: false } && !GroupKey.MayApplyTo(approval);
        if (isOnlyCheck)
            return GuardResult.Done;

        var opensAttempt = OpensLaterAttempt(approval, command);
        if (opensAttempt && Limits.Reached(approval.AttemptCount, Limits.Attempts, "attempts") is { } tooMany)
            return tooMany;

        var run = RunOf(approval, facts, command);
        // The action of an administration request is its change, which the administration log records.
        var hasEvents = approval.Request.Administration is null;
        var isFirstClaim = hasEvents && !command.LeavesUnclaimed && facts.CollectedBy is null;
        var isFirstStart = hasEvents && approval.StartedAt is null;
        // Stored journals have claims that continue a running attempt, so a claim's own event cannot open another one.
        if (isFirstClaim && ReplacesReplay(approval, command))
            context.Accept(command, command.Caller, new ApprovalEvent.Started(ReportsResult: true) { LeavesUnclaimed = true });
        if (isFirstClaim || isFirstStart || opensAttempt)
        {
            var started = new ApprovalEvent.Started(command.ReportsResult)
            {
                LeavesUnclaimed = command.LeavesUnclaimed,
                Baseline = baseline,
            };
            context.Accept(IsNewProcess(approval, command) ? command : command with { Key = null }, command.Caller, started);
        }

        if (!command.LeavesUnclaimed)
            context.Claim(run, isFirstClaim);
        OrderRules.RecordStart(context, facts, run, holds: command.ReportsResult);
        return GuardResult.Done;
    }

    /// <summary>The baseline is read only after the approval, so a call that arrives together with the decision must be repeated.</summary>
    internal static GuardResult? MustHaveBaseline(Approval approval, StartFacts facts)
    {
        var isMissing = Baseline.IsNeededToStart(approval) && facts.Group?.Baseline is null;
        return isMissing ? GuardResult.Refused(Refusal.NotDecided(hold: null)) : null;
    }

    /// <summary>A run that has succeeded only checks its approval again, but every replay repeats the action.</summary>
    private static bool OpensLaterAttempt(Approval.Decided approval, ApprovalCommand.Start command)
    {
        if (!command.ReportsResult || approval.AttemptCount == 0)
            return false;
        if (approval.HasFailed)
            return true;
        // Released programs may replay a step any number of times, so the limit ends only their record.
        if (!command.LeavesUnclaimed || approval.AttemptCount >= Limits.Attempts)
            return false;
        // Another process takes over from one that has died or timed out.
        return approval.CurrentResult is not null || IsNewProcess(approval, command);
    }

    /// <summary>True if a claim will report a result, and another process that started without a claim still owes one.</summary>
    private static bool ReplacesReplay(Approval.Decided approval, ApprovalCommand.Start claim)
    {
        if (!claim.ReportsResult || approval.LatestAttempt is not { HasResult: false, Number: < Limits.Attempts })
            return false;
        // A replay that promises a result stores its key without a body. If it has sent no key, only its hold shows the promise.
        var replay = approval.Keys.LastOrDefault(seen => seen.BodyHash.Length == 0);
        return replay is null ? approval.HoldsGroup() : replay.Scope != claim.Run;
    }

    private static bool IsNewProcess(Approval approval, ApprovalCommand.Start command) =>
        command.Key is { } key && !approval.Keys.Any(seen => seen.Scope == key.Scope);

    /// <summary>All starts without a claim are one run, because they are the same operation. After a claim, they join that run.</summary>
    private static string RunOf(Approval approval, StartFacts facts, ApprovalCommand.Start command) =>
        command.LeavesUnclaimed ? facts.CollectedBy ?? $"replay:{approval.Id:N}" : command.Run;

    private static bool IsUnclaimed(Approval approval) =>
        approval is Approval.Decided { IsStartedWithoutClaim: true }
        or Approval.Decided { Decision.Outcome: Outcome.Approved, IsUnused: true };

    private static Refusal? OrderRefusalOf(Approval approval, StartFacts facts, string? run)
    {
        if (facts.Group?.SuccessorOf(approval, run) is { } newer)
            return Refusal.Superseded(newer);
        return facts.Group?.HasEnvironmentChanged == true ? Refusal.EnvironmentChanged : null;
    }

    /// <param name="approval">A state to which the facts were applied.</param>
    /// <param name="superseded">Why the request has lost its place in the order; null if it has not.</param>
    private static StartVerdict Judge(Approval approval, FreezeSet freezes, DateTimeOffset now, Refusal? superseded)
    {
        if (approval is not Approval.Decided decided)
        {
            return superseded is null
                ? new StartVerdict.Wait(Refusal.NotDecided(approval.Under(freezes).HoldAt(now)))
                : new StartVerdict.Stop(EffectiveStatus.Pending, superseded);
        }

        var status = decided.EffectiveStatusAt(now);
        if (decided.Erased)
            return new StartVerdict.Stop(decided.Decision.Outcome == Outcome.Approved ? EffectiveStatus.Revoked : status, Refusal.Erased);
        if (decided.Decision.Outcome != Outcome.Approved)
            return new StartVerdict.Stop(status, Refusal.NotApproved(decided.Decision));
        if (decided.Revocation is { } revocation)
            return new StartVerdict.Stop(status, Refusal.Revoked(revocation));
        if (superseded is not null)
            return new StartVerdict.Stop(EffectiveStatus.Revoked, superseded);
        var change = RequestChange.Of(decided);
        if (change.NewerBuild is { } build)
            return new StartVerdict.Stop(EffectiveStatus.Revoked, Refusal.OldBuild(build.Id, build.Commit!));
        if (status != EffectiveStatus.Approved)
            return new StartVerdict.Stop(status, Refusal.Expired(decided));
        if (change.IsStoppedByRestore)
            return new StartVerdict.Stop(EffectiveStatus.Revoked, Refusal.BuildBeforeRestore);
        if (freezes.StartHoldOf(decided, now) is { } hold)
            return new StartVerdict.Wait(Refusal.Frozen(hold));
        return Go;
    }
}
