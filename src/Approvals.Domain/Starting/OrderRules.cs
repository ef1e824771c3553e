using Approvals.Domain.Holds;
using Approvals.Domain.Requests;
using Approvals.Domain.Revoking;

namespace Approvals.Domain.Starting;

/// <summary>The rules that change a <see cref="StartGroup"/>. <see cref="StartRules"/> says who may start.</summary>
public static class OrderRules
{
    /// <summary>True if the command must be decided with current <see cref="StartFacts"/>.</summary>
    public static bool NeedsFacts(ApprovalCommand command) =>
        command is ApprovalCommand.Start or ApprovalCommand.Redeem or ApprovalCommand.ReportResult or ApprovalCommand.ReleaseRun;

    /// <summary>True if an action that encloses the new request holds its group. The request would otherwise wait for its parent.</summary>
    /// <remarks>A request without a service is part of any enclosing deployment in its environment.</remarks>
    public static bool IsPlaceHeldBy(Approval enclosing, ApprovalRequest request)
    {
        if (!enclosing.HoldsGroup())
            return false;
        if (request is { Environment: not null, Deployment: null })
            return enclosing.Request.Environment == request.Environment;
        return enclosing.Group!.Key == GroupKey.Of(request);
    }

    /// <summary>The same request as a part of the action that holds its place. That action has been promoted already.</summary>
    public static ApprovalRequest Nested(ApprovalRequest request) => GroupKey.Of(request) is null
        ? request with { Promotion = null }
        : request with { Promotion = null, Deployment = null, Concurrency = null, SharesConcurrency = false };

    /// <summary>Records a start, so that no older request of the group starts afterward.</summary>
    /// <param name="holds">True if newer runs must wait for a result.</param>
    internal static void RecordStart(DecisionContext context, StartFacts facts, string run, bool holds)
    {
        var approval = (Approval.Decided)context.Approval!;
        if (!GroupKey.MayApplyTo(approval))
            return;
        var group = facts.Group ?? throw new InvalidOperationException("This command cannot be decided without the request's group.");
        group = group.WithStart(GroupStart.Of(approval, run) with { Commit = approval.Request.Deployment?.Commit });
        if (holds)
            group = group.WithHold(new RunInProgress(approval.Id, run, context.Now, HadResult: approval.Result is not null));
        context.ChangeGroup(group);
    }

    /// <summary>Frees the group from this request, because its run has ended.</summary>
    internal static void EndRun(DecisionContext context)
    {
        if (context.Approval is { Group: { } group } approval && approval.HoldsGroup())
            context.ChangeGroup(group.WithoutHoldOf(approval.Id));
    }

    internal static GuardResult Release(DecisionContext context, ApprovalCommand.ReleaseRun command, StartFacts facts) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? MustBeInvolved(context, command)
        ?? Guard.MustMatchVersion(context, command)
        ?? MustBeUsable(context, command, facts)
        ?? ReleaseNow(context, command, facts);

    private static GuardResult? MustBeInvolved(DecisionContext context, ApprovalCommand.ReleaseRun command) =>
        RevocationRules.MustBeInvolved(context, command.Caller, "Only someone who can revoke this approval can release its group.");

    /// <summary>Only an approval that could start otherwise gives a reason to end another run's hold.</summary>
    private static GuardResult? MustBeUsable(DecisionContext context, ApprovalCommand.ReleaseRun command, StartFacts facts)
    {
        // A hold outlasts an expiry or a revocation, so a run's own approval need not be valid.
        var isOwnRun = command.Running == context.Approval!.Id;
        if (isOwnRun && context.Approval is Approval.Decided { Erased: false, Decision.Outcome: Outcome.Approved })
            return null;
        var verdict = StartRules.Judge(context.Approval!, facts.Under(FreezeSet.None), context.Now);
        return verdict.Refusal is { } refusal ? GuardResult.Refused(refusal.WithRevocationAsExpiry()) : null;
    }

    /// <summary>If the named run has already ended, nothing changes, even if another run holds the group now.</summary>
    private static GuardResult ReleaseNow(DecisionContext context, ApprovalCommand.ReleaseRun command, StartFacts facts)
    {
        var named = facts.Group?.Running.FirstOrDefault(running => running.Id == command.Running);
        if (named is null)
            return GuardResult.Done;
        // An approval never waits for another request of its own run.
        if (named.Id != context.Approval!.Id && named.Run == facts.CollectedBy)
            return GuardResult.Done;
        context.ChangeGroup(facts.Group!.WithoutHoldsOf(named.Run));
        return context.Accept(command, command.Caller, new ApprovalEvent.RunReleased(command.Running, command.Reason));
    }
}
