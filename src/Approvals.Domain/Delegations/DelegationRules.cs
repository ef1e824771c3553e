using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Stages;

namespace Approvals.Domain.Delegations;

/// <summary>The rules for delegating a voting right and for revoking the delegation.</summary>
internal static class DelegationRules
{
    public static GuardResult Delegate(DecisionContext context, ApprovalCommand.Delegate command)
    {
        var right = context.Approval is { } approval ? VotingRight.Of(approval, command.Caller) : VotingRight.None;
        return Guard.MustBeVisible(context, command.Caller)
            ?? Guard.Replay(context, command)
            ?? NotAdministration(context.Approval!)
            ?? Guard.MustHaveRole(command.Caller, Roles.Approver)
            ?? Guard.MustNotBeOwnRequest(context, command.Caller)
            ?? ReplacementRules.NotReplaced(context.Approval!, command.Caller)
            ?? HasVotingRight(context, command.Caller, right)
            ?? Guard.MustNotBeExcludedByReset(context, command.Caller)
            ?? DoneBefore(context, command)
            ?? Guard.MustMatchVersion(context, command)
            ?? Guard.MustNeedVotes(context)
            ?? NotVoted(context, command.Caller)
            ?? Acceptable(context, command, right)
            ?? Limits.Reached(context.Approval!.Delegations.Count, Limits.Delegations, "delegations, including revoked ones")
            ?? SignInRule.MustBeRecent(context, command)
            ?? context.Accept(command, command.Caller, Delegated(context.Approval!, command, right));
    }

    public static GuardResult Revoke(DecisionContext context, ApprovalCommand.RevokeDelegation command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? Guard.MustHaveRole(command.Caller, Roles.Approver)
        ?? ReplacementRules.NotReplaced(context.Approval!, command.Caller)
        ?? NothingToRevoke(context, command.Caller)
        ?? Guard.MustMatchVersion(context, command)
        ?? Guard.MustBePending(context)
        ?? NotUsed(context, command.Caller)
        ?? RecordRevocation(context, command);

    /// <summary>Both are named as the approval names them already, if it does, because otherwise a circle could not be seen.</summary>
    internal static ApprovalEvent.Delegated Delegated(Approval approval, ApprovalCommand.Delegate command, VotingRight right) =>
        new(approval.NameOf(command.Caller), approval.NameOf(command.ToCaller()), command.Reason, right.Own)
        {
            Automatic = command.Automatic,
            FromPerson = command.Caller.Person?.Id,
            ToPerson = command.ToPerson?.Id,
            ResetBy = approval.ResetBy(command.Caller.Person),
        };

    internal static GuardResult? NotAdministration(Approval approval) => approval.Request.Administration is null
        ? null
        : GuardResult.Refused(RefusalCode.PolicyViolation, "Only the listed people can vote on an administration request.");

    /// <summary>Without the delegated right, the delegate's vote is shared, and can complete the open stage.</summary>
    private static GuardResult RecordRevocation(DecisionContext context, ApprovalCommand.RevokeDelegation command)
    {
        context.Accept(command, command.Caller, Revoked(context.Approval!.OwnDelegationFrom(command.Caller)!));
        if (QuorumProgress.IsStageComplete(context.Approval!))
            PolicyEvaluation.Advance(context);
        return GuardResult.Done;
    }

    private static ApprovalEvent.DelegationRevoked Revoked(Delegation delegation) => new(delegation.From, delegation.To);

    /// <summary>Ends the delegations without whose end too few people would be left to meet the policy, even after all escalations.</summary>
    public static void ReturnMissingRights(DecisionContext context)
    {
        var approval = context.Approval!;
        if (approval.Delegations.Count == 0 || CanBeMetWithout([]))
            return;
        List<Delegation> missing = [.. approval.Delegations.Where(delegation => delegation.IsActive && CanEnd(approval, [delegation]))];
        if (!CanBeMetWithout(missing))
            return;
        // One alone is tried first, because a vote may be able to do without either of two, but not without both.
        if (missing.FindLast(delegation => CanBeMetWithout([delegation])) is { } enough)
            missing = [enough];
        // Each delegation stays in force if the end of the others is enough.
        foreach (var spare in missing.ToList().Where(delegation => CanBeMetWithout([.. missing.Where(other => other != delegation)])))
            missing.Remove(spare);
        if (CanEnd(approval, missing))
            missing.ForEach(delegation => context.Raise(Revoked(delegation)));

        bool CanBeMetWithout(List<Delegation> ended) =>
            Reachability.IsReachable(Without(approval, ended) with { EscalationLevel = approval.Request.Escalation.Count });
    }

    /// <summary>An active delegation was made with a voting right. So its repeat is no error, even if the caller has left the group since.</summary>
    private static GuardResult? HasVotingRight(DecisionContext context, Caller caller, VotingRight right) => right.CountsAnywhere(context.Approval!) || context.Approval!.OwnDelegationFrom(caller) is not null
        ? null
        : GuardResult.Refused(RefusalCode.NotAnApprover, "You cannot delegate because you are not an approver for this request.");

    private static GuardResult? DoneBefore(DecisionContext context, ApprovalCommand.Delegate command) =>
        context.Approval!.OwnDelegationFrom(command.Caller)?.To is { } to && (to == command.To || to == context.Approval!.NameOf(command.ToCaller())) ? GuardResult.Done : null;

    private static GuardResult? NotVoted(DecisionContext context, Caller caller) => context.Approval!.VoteOf(caller) is null
        ? null
        : GuardResult.Refused(RefusalCode.AlreadyVoted, "You have already voted. Retract your vote before you delegate it.");

    /// <summary>Refuses a delegate who may not vote, and a delegation after which nobody could.</summary>
    internal static GuardResult? Acceptable(DecisionContext context, ApprovalCommand.Delegate command, VotingRight right)
    {
        var approval = context.Approval!;
        var standIn = command.ToCaller();
        var (self, to) = (approval.NameOf(command.Caller), approval.NameOf(standIn));
        var delegation = new Delegation(self, to, null, right.Own) { At = context.Now };
        var delegated = approval with { Delegations = [.. approval.Delegations, delegation] };
        var why = command switch
        {
            { To.IsUser: false } => "You can delegate only to a user, not to a group or service.",
            { ToPerson.IsActive: false } => $"The name {command.To.Name} no longer belongs to any user. Choose another delegate.",
            _ when to == self || command.Caller.Participant.MayBe(standIn.Participant, approval.CreatedAt) => "You cannot delegate your vote to yourself.",
            _ when approval.KeepsFromDeciding(standIn) =>
                approval.MayBeRequester(standIn) ? "You cannot delegate a vote to the requester." : "You cannot delegate a vote to the initiator.",
            _ when approval.DelegationFrom(command.Caller) is { } existing => $"You have already delegated your vote to {existing.To.Name}. Revoke that delegation first.",
            // The votes are left out, because a vote that is retracted no longer holds a right back from the next person in the chain.
            _ when LeadsTo(approval with { Votes = [] }, standIn, to, command.Caller) => "This delegation would create a loop back to you. Choose another delegate.",
            // A person may delegate to somebody who could still retract a vote, but an out-of-office setting must not take the vote to where nobody can use it.
            { Automatic: true } when approval.VoteOf(DelegationChain.Of(approval).HolderOf(to)) is not null => "That user has already voted. Choose another delegate.",
            _ when SilentPlaces.HasCounted(delegated, standIn) =>
                "That user's silence has already counted as approval of an earlier stage. Choose another delegate.",
            _ when !Reachability.IsReachable(delegated) =>
                "This delegation would leave too few approvers to reach the quorum. Choose another delegate.",
            _ => null,
        };
        return why is null ? null : GuardResult.Refused(RefusalCode.DelegationRefused, why);
    }

    /// <summary>The delegate may have delegated under a name that nobody knew to be theirs at that time, and to another name of the caller.</summary>
    private static bool LeadsTo(Approval approval, Caller standIn, Principal to, Caller caller)
    {
        var chain = DelegationChain.Of(approval);
        return chain.Active.Where(delegation => standIn.Participant.MayBe(new(delegation.From, delegation.FromPerson), approval.CreatedAt)).Select(delegation => delegation.From)
            .Append(to).Any(name => caller.Participant.MayBe(new(chain.HolderOf(name)), approval.CreatedAt));
    }

    private static GuardResult? NothingToRevoke(DecisionContext context, Caller caller)
    {
        var approval = context.Approval!;
        if (approval.OwnDelegationFrom(caller) is not null)
            return null;
        var revokedBefore = approval.Delegations.Any(delegation => caller.Is(delegation.From, delegation.At, delegation.FromPerson));
        return approval is Approval.Pending || revokedBefore ? GuardResult.Done : null;
    }

    /// <summary>If the delegate's vote needs the voting right, the delegate must retract the vote first, because a right is used only once.</summary>
    private static GuardResult? NotUsed(DecisionContext context, Caller caller) => CanEnd(context.Approval!, [context.Approval!.OwnDelegationFrom(caller)!])
        ? null
        : GuardResult.Refused(RefusalCode.AlreadyVoted, "Your delegate has already voted on your behalf. They must first retract that vote while its stage is still open.");

    /// <summary>True if without these delegations every vote still counts in its stage, and the closed stages are as complete as before.</summary>
    private static bool CanEnd(Approval approval, List<Delegation> ended)
    {
        var after = Without(approval, ended);
        // The last stage of a ready request must stay complete, like a closed stage.
        if (approval.Ready is not null && QuorumProgress.IsStageComplete(approval) && !QuorumProgress.IsStageComplete(after))
            return false;
        // Because whoever joins by an escalation does not count for the stages that closed before, we judge each closed stage with the levels that it had.
        return HasOnlyVotesThatCount(after) && approval.ClosedStageLevels
            .Select((level, stage) => (Level: level, Stage: stage))
            // Earlier versions let delegations end that a closed stage needed. The others must not be kept in force for that.
            .All(closed => IsComplete(after, closed) || !IsComplete(approval, closed));
    }

    private static bool IsComplete(Approval approval, (int Level, int Stage) closed)
    {
        var then = approval with { Stage = closed.Stage, EscalationLevel = closed.Level };
        return HasOnlyVotesThatCount(then) && QuorumProgress.IsStageComplete(then);
    }

    /// <summary>True if every vote that was cast in the open stage counts there.</summary>
    private static bool HasOnlyVotesThatCount(Approval approval) =>
        approval.Votes.Where(vote => vote.Stage == approval.Stage).All(vote => Eligibility.CountsInStage(approval, approval.Stage, vote.Principals));

    private static Approval Without(Approval approval, List<Delegation> ended) =>
        ended.Aggregate(approval, (state, delegation) => Evolver.EndDelegation(state, delegation.From, state.UpdatedAt));
}
