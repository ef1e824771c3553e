using Approvals.Domain.Conditions;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Creation;

/// <summary>The rules for creating an approval.</summary>
internal static class CreateRules
{
    public static GuardResult Create(DecisionContext context, ApprovalCommand.Create command) =>
        Guard.MustHaveRole(command.Caller, Roles.Requester)
        ?? Guard.Replay(context, command)
        ?? Unused(context)
        ?? MeetsMinimumPolicy(command)
        ?? Begin(context, command);

    /// <summary>Ids are random, so an approval with this id means that this create was committed before.</summary>
    private static GuardResult? Unused(DecisionContext context) => context.Approval is null ? null : GuardResult.Done;

    private static GuardResult? MeetsMinimumPolicy(ApprovalCommand.Create command) => command.Minimum.Violation(command.Request) is { } violation
        ? GuardResult.Refused(RefusalCode.PolicyViolation, violation)
        : null;

    private static GuardResult Begin(DecisionContext context, ApprovalCommand.Create command)
    {
        var request = command.Request;
        var evaluation = request.AutoApprove is { } condition ? ConditionEvaluator.Evaluate(condition, request.Context) : null;
        DateTimeOffset? deadline = request.FirstDeadlineMs is { } timeout ? context.Now.AddMilliseconds(timeout) : null;
        var result = context.Accept(command, command.Caller, new ApprovalEvent.Requested(context.Id, request, deadline, evaluation));
        if (evaluation is { Held: true })
            context.Raise(new ApprovalEvent.Decided(Outcome.Approved, Cause.Auto, []));
        else if (command.Allowance is { } allowance)
            context.Raise(new ApprovalEvent.Decided(Outcome.Approved, Cause.Allowance, allowance.By) { Allowance = allowance.Approval });
        return result;
    }
}
