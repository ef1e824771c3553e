using Approvals.Domain.Agreement;
using Approvals.Domain.Allowances;
using Approvals.Domain.Participants;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Domain;

/// <summary>The rules of the commands that end an approval without votes (cancel, override, a newer request) and of the erasure.</summary>
internal static class CompletionRules
{
    public static GuardResult Cancel(DecisionContext context, ApprovalCommand.Cancel command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? Guard.MustBeStarterOrOperator(context, command.Caller, "Only the requester, the initiator, or an operator can cancel this request.")
        ?? DoneBefore(context, Outcome.Cancelled, Cause.Cancel, command.Caller)
        ?? Guard.MustMatchVersion(context, command)
        ?? Guard.MustBePending(context)
        ?? CancelNow(context, command);

    public static GuardResult Override(DecisionContext context, ApprovalCommand.Override command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? Guard.MustHaveRole(command.Caller, Roles.Operator)
        ?? Guard.MustAllowOverride(context)
        ?? (command.Outcome == Outcome.Approved ? NotSelfApproval(context, command.Caller) : null)
        ?? DoneBefore(context, command.Outcome, Cause.Override, command.Caller)
        ?? Guard.MustMatchVersion(context, command)
        ?? Guard.MustBePending(context)
        ?? InputRules.MustAgree(context.Approval!, command)
        ?? InputRules.MustBeValid(context.Approval!, command.Inputs, complete: false)
        ?? SignInRule.MustBeRecent(context, command)
        ?? OverrideNow(context, command);

    public static GuardResult Supersede(DecisionContext context, ApprovalCommand.Supersede command)
    {
        if (context.Approval is Approval.Pending { Request.Administration: null })
            context.Raise(ApprovalEvent.Decided.Cancellation(Cause.Superseded, []) with { SupersededBy = command.By });
        return GuardResult.Done;
    }

    public static GuardResult Erase(DecisionContext context, ApprovalCommand.Erase command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? Guard.MustHaveRole(command.Caller, Roles.Operator)
        ?? ErasedBefore(context, command)
        ?? Guard.MustMatchVersion(context, command)
        ?? OnlyDecided(context)
        ?? EraseNow(context, command);

    public static GuardResult Pseudonymize(DecisionContext context, ApprovalCommand.Pseudonymize command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.MustHaveRole(command.Caller, Roles.Operator)
        ?? OnlyDecided(context)
        ?? (PersonEraser.IsNamed(context.Approval!, command.Person) ? null : (GuardResult?)GuardResult.Done)
        ?? context.Accept(command, command.Caller, new ApprovalEvent.Pseudonymized(command.Person, command.Pseudonym));

    private static GuardResult CancelNow(DecisionContext context, ApprovalCommand.Cancel command)
    {
        var cancelled = ApprovalEvent.Decided.Cancellation(Cause.Cancel, [context.Pending.NameOf(command.Caller)]);
        var code = Guard.WithdrawalCodeOf(context, command.Caller, command.IsWithdrawal);
        return context.Accept(command, command.Caller, cancelled with { Reason = command.Reason, ReasonCode = code });
    }

    private static GuardResult OverrideNow(DecisionContext context, ApprovalCommand.Override command)
    {
        IReadOnlyList<Principal> by = [context.Pending.NameOf(command.Caller)];
        if (command.Outcome != Outcome.Approved)
        {
            var rejected = ApprovalEvent.Decided.Rejection(Cause.Override, by);
            return context.Accept(command, command.Caller, rejected with { Reason = command.Reason, Call = command.Call });
        }

        ApprovalRules.Approve(context, new ApprovalGrounds(Cause.Override, by)
        {
            Reason = command.Reason,
            Inputs = InputRules.OfOverride(context.Pending, command),
            Override = command,
        });
        return GuardResult.Done;
    }

    private static GuardResult EraseNow(DecisionContext context, ApprovalCommand.Erase command)
    {
        // Nobody could say any more what is allowed.
        AllowanceRules.EndBecause(context, AllowanceEnd.Erasure);
        var erased = new ApprovalEvent.Erased([.. Enumerable.Range(1, context.Approval!.Version)], command.Reason);
        return context.Accept(command, command.Caller, erased with { Person = command.Person, Call = command.Call });
    }

    /// <summary>An override must not be a way around the check against self-approval.</summary>
    private static GuardResult? NotSelfApproval(DecisionContext context, Caller caller) =>
        Guard.MustNotBeOwnRequest(context, caller) ?? Guard.MustNotUseOwnKey(context, caller) ?? Guard.MustNotPredateReset(context, caller);

    private static GuardResult? DoneBefore(DecisionContext context, Outcome outcome, Cause cause, Caller caller) =>
        context.Approval is Approval.Decided { Decision: var made } && made.Outcome == outcome && made.Cause == cause && made.By.Any(name => caller.Is(name, context.Approval.CreatedAt))
            ? GuardResult.Done
            : null;

    /// <summary>An erased approval still names people, so a person can be erased from it afterwards.</summary>
    private static GuardResult? ErasedBefore(DecisionContext context, ApprovalCommand.Erase command) =>
        context.Approval is { } erased && Eraser.IsComplete(erased) && (command.Person is null || !PersonEraser.IsNamed(erased, command.Person)) ? GuardResult.Done : null;

    private static GuardResult? OnlyDecided(DecisionContext context) => context.Approval is Approval.Pending
        ? GuardResult.Refused(RefusalCode.NotDecided, "A pending request cannot be erased. Cancel it first.")
        : null;
}
