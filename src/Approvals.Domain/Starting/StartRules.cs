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

    /// <summary>The only answer to "may the action start now?". An earlier use makes no difference.</summary>
    /// <param name="now">The database's time.</param>
    public static StartVerdict Judge(Approval approval, FreezeSet freezes, DateTimeOffset now)
    {
        if (approval is not Approval.Decided decided)
            return new StartVerdict.Wait(Refusal.NotDecided(approval.Under(freezes).HoldAt(now)));

        var status = decided.EffectiveStatusAt(now);
        if (decided.Erased)
            return new StartVerdict.Stop(decided.Decision.Outcome == Outcome.Approved ? EffectiveStatus.Revoked : status, Refusal.Erased);
        if (decided.Decision.Outcome != Outcome.Approved)
            return new StartVerdict.Stop(status, Refusal.NotApproved(decided.Decision));
        if (decided.Revocation is { } revocation)
            return new StartVerdict.Stop(status, Refusal.Revoked(revocation));
        if (status != EffectiveStatus.Approved)
            return new StartVerdict.Stop(status, Refusal.Expired(decided));
        if (freezes.StartHoldOf(decided, now) is { } hold)
            return new StartVerdict.Wait(Refusal.Frozen(hold));
        return Go;
    }

    /// <summary>The answer for one run of one caller. A caller who can never start does not wait.</summary>
    public static StartVerdict Judge(Approval approval, FreezeSet freezes, DateTimeOffset now, Caller caller, string run)
    {
        var verdict = Judge(approval, freezes, now);
        if (!approval.IsRequester(caller))
            return new StartVerdict.Stop(verdict.Status, NotRequester);

        var isTaken = approval is Approval.Decided { CollectedBy: { } owner } && owner != run;
        if (isTaken && verdict is not StartVerdict.Stop)
            return new StartVerdict.Stop(verdict.Status, Refusal.AlreadyCollected);
        return verdict;
    }

    internal static GuardResult Start(DecisionContext context, ApprovalCommand.Start command)
    {
        if (Guard.MustBeVisible(context, command.Caller) is { } hidden)
            return hidden;
        var verdict = Judge(context.Approval!, context.RequireFreezes(), context.Now, command.Caller, command.Run);
        if (verdict.Refusal is { } refusal)
            return GuardResult.Refused(refusal);

        var approval = (Approval.Decided)context.Approval!;
        context.CommitBefore(approval.ValidUntil);
        // The action of an administration request is its change, which the administration log records.
        var isFirst = approval.CollectedBy is null && approval.Request.Administration is null;
        if (isFirst && !command.IsBesideOlderNode)
            context.Accept(command, command.Caller, new ApprovalEvent.Started(command.ReportsResult));
        context.Claim(command.Run, isFirst);
        return GuardResult.Done;
    }
}
