using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Delegations;

/// <summary>The rules for giving an approver's vote to another user. The result is a delegation that the approver cannot revoke.</summary>
internal static class ReplacementRules
{
    public static GuardResult Replace(DecisionContext context, ApprovalCommand.Replace command)
    {
        // Without their person, because the name alone is asked, and nobody may have it any more.
        var delegation = new ApprovalCommand.Delegate(new Caller(command.From, [], Roles.Approver), command.To, command.Reason) { ToPerson = command.ToPerson };
        var right = context.Approval is { } approval ? VotingRight.Of(approval, delegation.Caller) : VotingRight.None;
        return Guard.MustBeVisible(context, command.Caller)
            ?? Guard.Replay(context, command)
            ?? Guard.MustBeRequesterOrOperator(context, command.Caller, "Only the requester or an operator can replace an approver.")
            ?? DelegationRules.NotAdministration(context.Approval!)
            ?? MustBeUser(command.From)
            ?? (command.Caller.Is(Roles.Operator) ? AsOperator(context, command, right) : AsRequester(context.Approval!, command, right))
            ?? WithinPolicy(context.Approval!, command, right)
            ?? DoneBefore(context.Approval!, command)
            ?? Guard.MustMatchVersion(context, command)
            ?? Guard.MustNeedVotes(context)
            ?? HasVoteToHandOver(context.Approval!, command)
            ?? Waited(context.Approval!, command, right)
            ?? DelegationRules.Acceptable(context, delegation, right)
            ?? Limits.Reached(context.Approval!.Delegations.Count, Limits.Delegations, "delegations, including revoked ones")
            ?? PermitUnused(context.Approval!, command)
            ?? SignInRule.MustBeRecent(context, command)
            ?? context.Accept(
                command, command.Caller, DelegationRules.Delegated(context.Approval!, delegation, right) with { Call = command.Call });
    }

    /// <summary>A replaced approver cannot vote, delegate, or take the vote back.</summary>
    public static GuardResult? NotReplaced(Approval approval, Caller caller)
    {
        if (approval.DelegationFrom(caller) is not { ReplacedBy: { } by } replacement)
            return null;
        var detail = $"{by.Name} replaced you with {replacement.To.Name} as an approver for this request.";
        return GuardResult.Refused(RefusalCode.NotAnApprover, detail);
    }

    private static GuardResult? MustBeUser(Principal from) =>
        from.IsUser ? null : GuardResult.Refused(RefusalCode.DelegationRefused, $"Only a user can be replaced, and {from.Name} is not a user.");

    /// <summary>On its creator's run, an operator's key can do only what the requester can, because it hides who chose the approver.</summary>
    private static GuardResult? AsOperator(DecisionContext context, ApprovalCommand.Replace command, VotingRight right)
    {
        var approval = context.Approval!;
        if (approval.LetsOperatorReplace(command.Caller))
            return null;
        if (Guard.MustAllowOverride(context) is { } forbidden)
            return forbidden;
        if (approval.IsRequester(command.Caller) && AsRequester(approval, command, right) is null)
            return null;
        return Guard.MustNotUseOwnKey(context, command.Caller);
    }

    private static GuardResult? PermitUnused(Approval approval, ApprovalCommand.Replace command) =>
        command.Call?.ApprovalId is { } permit && approval.Delegations.Any(delegation => delegation.PermittedBy == permit)
            ? GuardResult.Refused(RefusalCode.PolicyViolation, "The approval for this replacement was already used. Try again.")
            : null;

    /// <summary>Who asks must not take the vote from somebody who could still reject, and does not choose who decides under a named policy.</summary>
    private static GuardResult? AsRequester(Approval approval, ApprovalCommand.Replace command, VotingRight right) =>
        approval.Request.Policy is { } policy ? GuardResult.Refused(RefusalCode.PolicyViolation, $"The approvers are set by policy {policy.Name}. Ask an operator to replace an approver who has left.")
        : command.FromPerson is { } person && !person.Holds(command.From, approval.CreatedAt) && (right.Received.Count == 0 || IsDelegateWhoLeft(approval, command.From, person)) ? null
        : GuardResult.Refused(RefusalCode.Forbidden, $"{command.From.Name} can still vote, so only an operator can replace them.");

    /// <summary>A delegate keeps the vote under any name, so it is not enough that somebody else has this one.</summary>
    private static bool IsDelegateWhoLeft(Approval approval, Principal name, Person last) =>
        !last.IsActive && approval.Delegations.Where(delegation => delegation.IsActive && delegation.To == name).All(delegation => (delegation.ToPerson ?? last.Id) == last.Id);

    private static GuardResult? WithinPolicy(Approval approval, ApprovalCommand.Replace command, VotingRight right)
    {
        var request = approval.Request with
        {
            Stages = [.. approval.Request.Stages.Select(stage => stage.WithEachRule(rule => rule with { From = Replaced(rule.From) }))],
            Escalation = [.. approval.Request.Escalation.Select(level => level with { To = Replaced(level.To) })],
        };
        return command.Minimum.Violation(request) is { } violation ? GuardResult.Refused(RefusalCode.PolicyViolation, violation) : null;

        IReadOnlyList<Principal> Replaced(IReadOnlyList<Principal> people) => [.. people.Select(name => name == command.From || name.IsUser && right.Principals.Contains(name) ? command.To : name).Distinct()];
    }

    private static GuardResult? DoneBefore(Approval approval, ApprovalCommand.Replace command) =>
        approval.DelegationFrom(command.From)?.To == command.To ? GuardResult.Done : null;

    /// <summary>Otherwise the replacement would approve on behalf of someone who may not approve their own request.</summary>
    private static GuardResult? HasVoteToHandOver(Approval approval, ApprovalCommand.Replace command) =>
        approval.Request.KeepsFromDeciding(command.From)
            ? GuardResult.Refused(RefusalCode.DelegationRefused, $"{command.From.Name} started this request and has no vote to hand over.")
            : null;

    private static GuardResult? Waited(Approval approval, ApprovalCommand.Replace command, VotingRight right)
    {
        if (right is { Own.Count: 0, Received.Count: 0 })
            return GuardResult.Refused(RefusalCode.DelegationRefused, $"{command.From.Name} is not an approver for this request.");
        if (approval.DelegationFrom(command.From) is not null)
        {
            var holder = DelegationChain.Of(approval).HolderOf(command.From);
            var detail = $"{holder.Name} votes on behalf of {command.From.Name}. Replace the delegate instead.";
            return GuardResult.Refused(RefusalCode.DelegationRefused, detail);
        }

        return approval.VoteOf(command.From) is null
            ? null
            : GuardResult.Refused(RefusalCode.AlreadyVoted, $"{command.From.Name} has already voted.");
    }
}
