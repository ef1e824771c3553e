using Approvals.Domain.Allowances;

namespace Approvals.Domain.Holds;

/// <summary>The rules for holding a request that qualifies for approval, and for ending that state.</summary>
public static class HoldRules
{
    /// <summary>True if the requests that this approval's allowance made ready must return to their approvers.</summary>
    /// <remarks>An allowance that has only expired still covers them, because their uses were counted in time.</remarks>
    /// <param name="granting">Null if the approval was deleted.</param>
    public static bool IsAllowanceWithdrawn(Approval? granting) =>
        granting is not Approval.Decided { Revocation: null, RestoredAt: null, Allowance.Ended: null or AllowanceEnd.Time };

    /// <summary>Keeps the request pending and ready if a hold applies.</summary>
    /// <returns>False if no hold applies.</returns>
    internal static bool TryHold(DecisionContext context, ApprovalGrounds grounds)
    {
        var pending = context.Pending;
        var freezes = context.ConsultFreezes();
        if (pending.Request.NotBefore <= context.Now)
            context.CommitFrom(pending.Request.NotBefore);
        if (freezes.LongestHoldOf(pending, context.Now) is not var (hold, freeze))
            return false;

        if (pending.Ready is null)
        {
            var ready = new ReadyState(grounds with { Due = null }, hold with { Ready = true }, freeze);
            context.Raise(new ApprovalEvent.Held(ready, DeadlineWhileReady(pending, context.Now)), grounds.Due);
        }
        else if (HasRecordedHoldEnded(pending, freezes, context.Now))
        {
            context.Raise(new ApprovalEvent.HoldChanged(hold, freeze));
        }

        return true;
    }

    /// <summary>Approves a ready request if no hold remains. A decision that does not know the freezes cannot end one.</summary>
    internal static void Release(DecisionContext context)
    {
        if (context.Approval?.Ready is { } ready && (ready.Freeze is null || context.Freezes is not null))
            ApprovalRules.Approve(context, ready.Grounds);
    }

    /// <summary>Returns a ready request to its approvers, and gives the open stage its full time again.</summary>
    internal static void Reopen(DecisionContext context)
    {
        var pending = context.Pending;
        var timeout = pending.Request.TimeoutIn(pending.Stage);
        var deadline = timeout is null ? pending.LatestDeadline : pending.DeadlineAfter(context.Now, timeout.Value);
        context.Raise(new ApprovalEvent.Reopened(deadline));
    }

    internal static GuardResult ReturnToApprovers(DecisionContext context, ApprovalCommand.ReturnToApprovers command)
    {
        if (context.Approval?.Ready?.Grounds.Allowance == command.Allowance)
            Reopen(context);
        return GuardResult.Done;
    }

    /// <summary>The reason to reject a new request whose hold is known to outlast the requester's wait; otherwise null.</summary>
    internal static string? WhyWaitIsTooShort(DecisionContext context)
    {
        if (context.Pending.WaitEnd is not { } end)
            return null;
        var hold = context.ConsultFreezes().LastKnownHoldOf(context.Pending, context.Now);
        return hold?.Until >= end ? $"The request cannot wait until its hold ends. {hold.Describe()}" : null;
    }

    /// <summary>The reason for rejecting a request whose start window is over.</summary>
    internal static string WindowEnded(DateTimeOffset end) => $"The start window ended at {end:yyyy-MM-ddTHH:mm:ssZ}.";

    private static bool HasRecordedHoldEnded(Approval approval, FreezeSet freezes, DateTimeOffset now) => approval.Ready!.Freeze is { } id
        ? freezes.Covering(approval, now).All(freeze => freeze.Id != id)
        : approval.Request.NotBefore <= now;

    /// <summary>The deadline of a request that becomes ready now. Votes must not stay usable for longer than the approval would.</summary>
    public static DateTimeOffset? DeadlineWhileReady(Approval approval, DateTimeOffset now)
    {
        var start = approval.Request.NotBefore > now ? approval.Request.NotBefore.Value : now;
        return approval.Request.ValidForMs is { } validity ? approval.DeadlineAfter(start, validity) : approval.WaitEnd;
    }
}
