using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Holds;

/// <summary>The rules for exempting a request or an approval from the current freezes.</summary>
internal static class ExemptionRules
{
    public static GuardResult Exempt(DecisionContext context, ApprovalCommand.Exempt command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? Guard.MustHaveRole(command.Caller, Roles.Operator)
        ?? Guard.MustMatchVersion(context, command)
        ?? MustBePendingOrValid(context)
        ?? Record(context, command);

    /// <summary>The IDs of the freezes that an exemption or override would bypass; null if there are none.</summary>
    public static IReadOnlyList<Guid>? FreezesToBypass(DecisionContext context)
    {
        var ids = context.ConsultFreezes().Covering(context.Approval!, context.Now).Select(freeze => freeze.Id).ToList();
        return ids.Count == 0 ? null : ids;
    }

    private static GuardResult? MustBePendingOrValid(DecisionContext context) => context.Approval switch
    {
        Approval.Decided { Erased: true } => GuardResult.Refused(Refusal.Erased),
        Approval.Decided { Decision.Outcome: not Outcome.Approved } decided => GuardResult.Refused(Refusal.AlreadyDecided(decided)),
        Approval.Decided decided when decided.EffectiveStatusAt(context.Now) != EffectiveStatus.Approved =>
            GuardResult.Refused(Refusal.Expired(decided)),
        _ => null,
    };

    private static GuardResult Record(DecisionContext context, ApprovalCommand.Exempt command)
    {
        if (FreezesToBypass(context) is not { } freezes)
            return GuardResult.Done;
        var exempted = new ApprovalEvent.Exempted(context.Approval!.NameOf(command.Caller), command.Reason, freezes);
        return context.Accept(command, command.Caller, exempted with { Call = command.Call });
    }
}
