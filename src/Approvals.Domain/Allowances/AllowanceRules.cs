using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Voting;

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
            errors.Add("allowance.uses", $"The policy offers at most {offer.Uses}.", when: asked.Uses > offer.Uses);
            errors.Add("allowance.forMs", $"The policy offers at most {offer.ForMs}.", when: asked.ForMs > offer.ForMs);
        }
        else
        {
            errors.Add("allowance", "The policy of this request offers none.");
        }

        return errors.Any ? GuardResult.Refused(Refusal.Invalid(errors.ToErrors())) : null;
    }

    /// <summary>Counts one use for a request that is about to be created. Its repeat, by the same id or key, is not counted again.</summary>
    public static GuardResult Use(DecisionContext context, ApprovalCommand.UseAllowance command)
    {
        if (context.Approval is not Approval.Decided { Allowance: { Ended: null } allowance } approval)
            return GuardResult.Refused(RefusalCode.Expired, "There is no such allowance, or it has ended.");
        if (allowance.Call != command.Call || CallTarget.Of(approval.Request) != command.Target)
            return GuardResult.Refused(RefusalCode.Forbidden, "The allowance covers other requests.");
        if (command.WithoutSay.Any(approval.Decision.By.Contains))
        {
            context.Raise(new ApprovalEvent.AllowanceEnded(AllowanceEnd.Rights));
            return GuardResult.Refused(RefusalCode.Forbidden, "Somebody who granted the allowance may not decide any more.");
        }

        if (command.StarterNames.Any(name => approval.MayBeApprovedBy(name, command.Starter)))
            return GuardResult.Refused(RefusalCode.SelfApproval, "An allowance does not cover a run that was started by somebody who granted it.");
        if (allowance.UseFor(command.By, command.Key?.Scope) is not null)
            return GuardResult.Done;
        return allowance.Left > 0
            ? context.Accept(command, command.Caller, new ApprovalEvent.AllowanceUsed(command.By))
            : GuardResult.Refused(RefusalCode.TooMany, "The allowance is used up.");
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

    /// <summary>Because a loss of rights is not the act of whoever notices it, that end names nobody.</summary>
    private static GuardResult Record(DecisionContext context, ApprovalCommand.EndAllowance command)
    {
        if (command.Reason != AllowanceEnd.Rights)
            return context.Accept(command, command.Caller, new ApprovalEvent.AllowanceEnded(command.Reason));
        EndBecause(context, command.Reason);
        return GuardResult.Done;
    }

    private static GuardResult? MustBeConcerned(DecisionContext context, Caller caller) =>
        caller.Is(Roles.Operator) || context.Approval!.IsRequester(caller) || context.Approval is Approval.Decided && context.Approval.OwnVoteOf(caller)?.Verdict == Verdict.Approve
            ? null
            : GuardResult.Refused(RefusalCode.Forbidden, "Only who granted it, the requester, or an operator ends an allowance.");

    private static GuardResult? MustBeDecided(DecisionContext context) =>
        context.Approval is Approval.Pending ? GuardResult.Refused(RefusalCode.NotDecided, "Nothing is allowed before the decision.") : null;
}
