using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Allowances;

/// <summary>The rules for what people allow when they approve: how much, for which requests, and until when.</summary>
internal static class AllowanceRules
{
    /// <summary>A vote may grant at most what the policy offers.</summary>
    public static GuardResult? MustBeOffered(DecisionContext context, ApprovalCommand.CastVote command)
    {
        if (command.Allowance is not { } asked)
            return null;
        var errors = new ValidationErrors();
        if (context.Approval!.Request.Allowance is { } offer)
        {
            errors.Add("allowance.uses", $"Must be at most {offer.Uses}, the limit set by the policy.", when: asked.Uses > offer.Uses);
            errors.Add(
                "allowance.forMs", $"Must be at most {offer.ForMs} ms, the limit set by the policy.", when: asked.ForMs > offer.ForMs);
        }
        else
        {
            errors.Add("allowance", "The policy for this request does not offer an allowance.");
        }

        return errors.Any ? GuardResult.Refused(Refusal.Invalid(errors.ToErrors())) : null;
    }

    /// <summary>Counts one use for a request that is about to be created. Its repeat, by the same id or key, is not counted again.</summary>
    public static GuardResult Use(DecisionContext context, ApprovalCommand.UseAllowance command)
    {
        if (context.Approval is not Approval.Decided { RestoredAt: null, Allowance: { Ended: null } allowance } approval)
            return GuardResult.Refused(RefusalCode.Expired, "The allowance does not exist or is no longer active.");
        var hasSameTarget = CallTarget.Of(approval.Request) == command.Target && CallTarget.IsComparable(approval.Request);
        if (allowance.Call != command.Call || !hasSameTarget)
            return GuardResult.Refused(RefusalCode.Forbidden, "The allowance does not cover this request.");
        if (approval.Request.Routing?.SkippedStages.Except(command.SkippedStages ?? []).Any() == true)
            return GuardResult.Refused(RefusalCode.Forbidden, "The request needs a stage that did not apply to the request that granted the allowance.");
        if (command.WithoutSay.Any(approval.Decision.By.Contains))
        {
            context.Raise(new ApprovalEvent.AllowanceEnded(AllowanceEnd.Rights));
            return GuardResult.Refused(RefusalCode.Forbidden, "An approver who granted the allowance no longer has permission to vote.");
        }

        if (command.Starters.Any(approval.MayBeApprovedBy))
            return GuardResult.Refused(RefusalCode.SelfApproval, "An allowance does not cover requests initiated by a user who granted it.");
        if (allowance.UseFor(command.By, command.Key?.Scope) is not null)
            return GuardResult.Done;
        return allowance.Left > 0
            ? context.Accept(command, command.Caller, new ApprovalEvent.AllowanceUsed(command.By))
            : GuardResult.Refused(RefusalCode.TooMany, "The allowance has no uses left.");
    }

    /// <summary>Who granted it takes it back, the requester gives it back, and operators end any.</summary>
    public static GuardResult End(DecisionContext context, ApprovalCommand.EndAllowance command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? MustBeConcerned(context, command.Caller)
        ?? Guard.MustMatchVersion(context, command)
        ?? MustBeDecided(context)
        ?? (context.Approval is Approval.Decided { Allowance: { Ended: null } } ? null : GuardResult.Done)
        ?? Record(context, command);

    /// <summary>Ends what is in force for a reason that lies outside the approval.</summary>
    public static void EndBecause(DecisionContext context, AllowanceEnd reason, DateTimeOffset? due = null)
    {
        if (context.Approval is Approval.Decided { Allowance: { Ended: null } })
            context.Raise(new ApprovalEvent.AllowanceEnded(reason), due);
    }

    /// <summary>An end that the server only notices names nobody.</summary>
    private static GuardResult Record(DecisionContext context, ApprovalCommand.EndAllowance command)
    {
        if (command.Reason is not (AllowanceEnd.Rights or AllowanceEnd.Restore))
            return context.Accept(command, command.Caller, new ApprovalEvent.AllowanceEnded(command.Reason));
        EndBecause(context, command.Reason);
        return GuardResult.Done;
    }

    private static GuardResult? MustBeConcerned(DecisionContext context, Caller caller) =>
        caller.Is(Roles.Operator) || context.Approval!.IsRequester(caller) || context.Approval is Approval.Decided && context.Approval.OwnVoteOf(caller)?.Verdict == Verdict.Approve
            ? null
            : GuardResult.Refused(RefusalCode.Forbidden, "Only an approver who granted the allowance, the requester, or an operator can revoke it.");

    private static GuardResult? MustBeDecided(DecisionContext context) =>
        context.Approval is Approval.Pending ? GuardResult.Refused(RefusalCode.NotDecided, "The request is still pending, so it has no allowance yet.") : null;
}
