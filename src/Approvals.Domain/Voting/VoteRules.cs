using Approvals.Common.Text;
using Approvals.Domain.Agreement;
using Approvals.Domain.Allowances;
using Approvals.Domain.Delegations;
using Approvals.Domain.Holds;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Stages;

namespace Approvals.Domain.Voting;

/// <summary>The rules for casting and retracting a vote.</summary>
internal static class VoteRules
{
    private const int MostNamed = 4;
    private const string NotFinal = "Your rejection would not end this request, so you cannot request changes. Reject it or add a comment.";

    public static GuardResult Cast(DecisionContext context, ApprovalCommand.CastVote command)
    {
        var right = context.Approval is { } approval ? VotingRight.Of(approval, command.Caller) : VotingRight.None;
        return MayVote(context, command, right)
            ?? Commented(context, command)
            ?? InputRules.MustAgree(context.Approval!, command)
            ?? InputRules.MustBeValid(context.Approval!, command)
            ?? InputRules.MustKeepDefaultsToAllow(context.Approval!, command)
            ?? SignInRule.MustBeRecent(context, command)
            ?? Record(context, command, UsablePartOf(right, context.Approval!, command)!);
    }

    /// <summary>True if the caller could approve the open stage now, given a valid comment, inputs and sign-in.</summary>
    public static bool MayApprove(Approval approval, Caller caller, VotingRight right)
    {
        var context = new DecisionContext(approval.Id, approval, approval.UpdatedAt, Guid.Empty);
        return MayVote(context, new ApprovalCommand.CastVote(caller, Verdict.Approve), right) is null;
    }

    /// <summary>True if the caller could reject in the open or a later stage, if necessary after retracting a vote.</summary>
    public static bool MayVoteNowOrLater(Approval approval, Caller caller)
    {
        var right = VotingRight.Of(approval, caller);
        var stages = Enumerable.Range(approval.Stage, approval.RemainingStages.Count());
        if (approval is not Approval.Pending || !stages.Any(stage => right.CountsIn(approval, stage)))
            return false;
        var context = new DecisionContext(approval.Id, approval, approval.UpdatedAt, Guid.Empty);
        var refusal = MayVote(context, new ApprovalCommand.CastVote(caller, Verdict.Reject), right)?.Refusal;
        return refusal?.Code is null or RefusalCode.StageNotOpen or RefusalCode.AlreadyVoted;
    }

    public static GuardResult Retract(DecisionContext context, ApprovalCommand.RetractVote command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? Guard.MustBeApprover(context, command.Caller)
        ?? EntitledOrVoted(context, command.Caller)
        ?? Guard.MustNotBeExcludedByReset(context, command.Caller)
        ?? NothingToRetract(context, command.Caller)
        ?? Guard.MustMatchVersion(context, command)
        ?? Guard.MustBePending(context)
        ?? StageStillOpen(context, command.Caller)
        ?? Limits.Reached(context.Approval!.Retractions, Limits.Retractions, "retractions")
        ?? RecordRetraction(context, command);

    private static GuardResult RecordRetraction(DecisionContext context, ApprovalCommand.RetractVote command)
    {
        var vote = context.Pending.OwnVoteOf(command.Caller)!;
        context.Accept(command, command.Caller, new ApprovalEvent.VoteRetracted(vote.By, vote.Stage));
        if (context.Pending.Ready is null || vote.Verdict == Verdict.Reject)
            return GuardResult.Done;

        HoldRules.Reopen(context);
        // The remaining votes may be enough, and then become the new grounds.
        if (QuorumProgress.IsStageComplete(context.Pending))
            PolicyEvaluation.Advance(context);
        return GuardResult.Done;
    }

    private static GuardResult? MayVote(DecisionContext context, ApprovalCommand.CastVote command, VotingRight right) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? AllowanceRules.MustBeOffered(context, command)
        ?? Guard.MustBeApprover(context, command.Caller)
        ?? Guard.MustNotBeOwnRequest(context, command.Caller)
        ?? Entitled(context, command.Caller, right)
        ?? Guard.MustNotBeExcludedByReset(context, command.Caller)
        ?? VotedTheSameBefore(context, command)
        ?? Guard.MustMatchVersion(context, command)
        ?? (command.Verdict == Verdict.Approve ? Guard.MustNeedVotes(context) : Guard.MustBePending(context))
        ?? NotVotedYet(context, command.Caller)
        ?? InOpenStage(context, right)
        ?? NotCountedYet(context.Approval!, command, right);

    private static GuardResult? NotCountedYet(Approval approval, ApprovalCommand.CastVote command, VotingRight right)
    {
        const string Own = "You cannot approve this stage, because your silence has already counted as approval of an earlier one.";
        const string Delegated = "You cannot approve this stage for someone whose silence has counted as approval of an earlier one.";
        if (UsablePartOf(right, approval, command) is not { } usable)
            return GuardResult.Refused(RefusalCode.AlreadyVoted, Own);
        return usable.CountsIn(approval, approval.Stage) ? null : GuardResult.Refused(RefusalCode.AlreadyVoted, Delegated);
    }

    /// <summary>Earlier silence never prevents a rejection, because the silent person has never agreed.</summary>
    private static VotingRight? UsablePartOf(VotingRight right, Approval approval, ApprovalCommand.CastVote command) =>
        command.Verdict == Verdict.Approve ? SilentPlaces.UnusedPartOf(right, approval, command.Caller) : right;

    private static GuardResult? Entitled(DecisionContext context, Caller caller, VotingRight right)
    {
        // A standing vote was cast with a voting right. So its repeat is no error, even if the caller has left the group since.
        if (context.Approval!.OwnVoteOf(caller) is not null)
            return null;
        if (ReplacementRules.NotReplaced(context.Approval!, caller) is { } replaced)
            return replaced;
        if (context.Approval!.DelegationFrom(caller) is { } delegation)
        {
            var detail = $"You delegated your vote to {delegation.To.Name}. Revoke the delegation to vote yourself.";
            return GuardResult.Refused(RefusalCode.NotAnApprover, detail);
        }

        return right.CountsAnywhere(context.Approval!)
            ? null
            : GuardResult.Refused(Refusal.NotAnApprover);
    }

    private static GuardResult? EntitledOrVoted(DecisionContext context, Caller caller) =>
        context.Approval!.HasRetracted(caller) ? null : Entitled(context, caller, VotingRight.Of(context.Approval!, caller));

    private static GuardResult? VotedTheSameBefore(DecisionContext context, ApprovalCommand.CastVote command)
    {
        var approval = context.Approval!;
        if (approval.OwnVoteOf(command.Caller)?.Verdict != command.Verdict)
            return null;
        // A plain rejection does not become a request for changes by being repeated as one.
        if (command.Changes is not null && (approval as Approval.Decided)?.Decision.RequestsChanges() != true)
            return null;
        return InputRules.MustAgree(approval, command) ?? GuardResult.Done;
    }

    private static GuardResult? NotVotedYet(DecisionContext context, Caller caller) => context.Approval!.VoteOf(caller) is not { } vote
        ? null
        : GuardResult.Refused(RefusalCode.AlreadyVoted, context.Approval!.OwnVoteOf(caller) is not null
            ? "You have already cast a different vote. Retract it before you vote again."
            : $"You cannot vote because {vote.By.Name}, who shares a user name or email address with you, has already voted.");

    private static GuardResult? InOpenStage(DecisionContext context, VotingRight right)
    {
        var approval = context.Approval!;
        if (right.CountsIn(approval, approval.Stage))
            return null;
        var isAhead = Enumerable.Range(approval.Stage, approval.RemainingStages.Count()).Any(stage => right.CountsIn(approval, stage));
        var state = isAhead ? "is not open yet" : "has closed";
        return GuardResult.Refused(RefusalCode.StageNotOpen, $"Your stage {state}. Waiting for {WaitingOn(approval)}.");
    }

    /// <summary>Those whose votes the open stage misses, at most <see cref="MostNamed"/> by name.</summary>
    private static string WaitingOn(Approval approval)
    {
        var names = QuorumProgress.Of(approval).WaitingOn.Select(ShownNames.Alone.Text).ToList();
        return names.Count switch
        {
            0 => "any approver",
            <= MostNamed => string.Join(", ", names),
            _ => $"{string.Join(", ", names.Take(MostNamed - 1))} and {names.Count - MostNamed + 1} more",
        };
    }

    private static GuardResult? Commented(DecisionContext context, ApprovalCommand.CastVote command) =>
        context.Approval!.Request.RequireComment && !HiddenCharacters.HasVisible(command.Comment) && !HiddenCharacters.HasVisible(command.Reason)
            ? GuardResult.Refused(RefusalCode.CommentRequired, "This request requires a comment with every vote.")
            : null;

    private static GuardResult Record(DecisionContext context, ApprovalCommand.CastVote command, VotingRight right) =>
        command is { Verdict: Verdict.Reject, Changes: { } changes }
            ? RecordChangeRequest(context, command, right, changes)
            : RecordVote(context, command, right);

    /// <summary>Tries the rejection first, because the requester learns of the changes only if the request ends.</summary>
    private static GuardResult RecordChangeRequest(
        DecisionContext context, ApprovalCommand.CastVote command, VotingRight right, RequestedChanges changes)
    {
        var trial = new DecisionContext(context.Id, context.Approval, context.Now, Guid.Empty) { Freezes = context.Freezes };
        RecordVote(trial, command, right);
        var events = trial.Conclude(null).Events.Select(recorded => recorded.Event).ToList();
        if (events is not [var vote, .. var consequences, ApprovalEvent.Decided { Outcome: Outcome.Rejected } rejection])
            return GuardResult.Refused(RefusalCode.NotFinal, NotFinal);

        context.Accept(command, command.Caller, vote);
        consequences.ForEach(consequence => context.Raise(consequence));
        var reason = changes.DecisionReason ?? command.Reason;
        context.Raise(rejection with { Reason = reason, ChangesRequested = true, Suggestion = changes.Suggestion });
        return GuardResult.Done;
    }

    /// <summary>
    /// A vote counts with all delegated voting rights that count in the open stage, and each delegator can revoke, unless the vote or a closed stage needs the right.
    /// If a vote to approve leaves too few people to meet the policy, the missing rights go back by themselves.
    /// </summary>
    private static GuardResult RecordVote(DecisionContext context, ApprovalCommand.CastVote command, VotingRight right)
    {
        var approval = context.Approval!;
        List<Delegation> received = [.. right.Received.Where(delegation => Eligibility.CountsInStage(approval, approval.Stage, delegation.Principals))];
        var onBehalfOf = Eligibility.CountsInStage(approval, approval.Stage, right.Own, right.CountsForOpenRules) ? null : received[0].From;
        context.Accept(command, command.Caller, new ApprovalEvent.VoteCast(approval.NameOf(command.Caller), onBehalfOf, command.Verdict)
        {
            Reason = command.Reason,
            Comment = command.Comment,
            Inputs = InputRules.OfVote(approval, command),
            Stage = approval.Stage,
            Principals = [.. right.Own, .. received.SelectMany(delegation => delegation.Principals)],
            Delegators = [.. received.Select(delegation => delegation.From)],
            Allowance = command.Allowance,
            InvitedBy = command.Caller.Person?.Account?.InvitedBy,
            ResetBy = approval.ResetBy(command.Caller.Person),
            SignIn = command.Caller.SignIn,
        });
        // Whoever rejects wants the request to end, so only a vote to approve gives rights back.
        if (command.Verdict == Verdict.Approve)
            DelegationRules.ReturnMissingRights(context);
        PolicyEvaluation.AfterVote(context);
        return GuardResult.Done;
    }

    private static GuardResult? NothingToRetract(DecisionContext context, Caller caller) =>
        context.Approval!.OwnVoteOf(caller) is null && (context.Approval is Approval.Pending || context.Approval!.HasRetracted(caller))
            ? GuardResult.Done
            : null;

    private static GuardResult? StageStillOpen(DecisionContext context, Caller caller) => context.Approval!.OwnVoteOf(caller)?.Stage == context.Approval!.Stage
        ? null
        : GuardResult.Refused(RefusalCode.StageNotOpen, "You cannot retract your vote because its stage has closed.");
}
