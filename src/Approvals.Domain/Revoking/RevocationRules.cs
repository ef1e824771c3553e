using Approvals.Domain.Allowances;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Revoking;

/// <summary>The rules for revoking an approval.</summary>
internal static class RevocationRules
{
    private const string NotInvolved =
        "Only the requester, the initiator, an operator, or an approver whose consent this approval carries or replaces can revoke it.";

    public static GuardResult Revoke(DecisionContext context, ApprovalCommand.Revoke command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? MustBeInvolved(context, command.Caller, NotInvolved)
        ?? (context.Approval is Approval.Decided { Revocation: not null } ? GuardResult.Done : null)
        ?? Guard.MustMatchVersion(context, command)
        ?? MustBeApproved(context)
        ?? Record(context, command);

    /// <summary>Refuses a caller who may not revoke the approval.</summary>
    public static GuardResult? MustBeInvolved(DecisionContext context, Caller caller, string detail) =>
        context.Approval!.SpeaksFor(caller) ? null : Guard.MustBeStarterOrOperator(context, caller, detail);

    private static GuardResult? MustBeApproved(DecisionContext context) => context.Approval switch
    {
        Approval.Decided { Decision.Outcome: Outcome.Approved } => null,
        Approval.Decided decided => GuardResult.Refused(RefusalCode.NotApproved, $"The request was {decided.Decision.Outcome.ToString().ToLowerInvariant()}, so there is no approval to revoke."),
        _ => GuardResult.Refused(RefusalCode.NotDecided, "The request is still pending. Cancel the request or retract your vote instead."),
    };

    private static GuardResult Record(DecisionContext context, ApprovalCommand.Revoke command)
    {
        AllowanceRules.EndBecause(context, AllowanceEnd.Revocation);
        var revoked = new ApprovalEvent.Revoked(context.Approval!.NameOf(command.Caller), command.Reason);
        var code = Guard.WithdrawalCodeOf(context, command.Caller, command.IsWithdrawal);
        return context.Accept(command, command.Caller, revoked with { ReasonCode = code });
    }
}
