using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Voting;

namespace Approvals.Domain.Comments;

/// <summary>The rules for comments, and for reminders that people ask for.</summary>
internal static class CommentRules
{
    /// <summary>A reminder within this time after another one has no effect.</summary>
    public static readonly TimeSpan ReminderPause = TimeSpan.FromMinutes(1);

    public static GuardResult Comment(DecisionContext context, ApprovalCommand.AddComment command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? MayComment(context, command.Caller)
        ?? Guard.MustMatchVersion(context, command)
        ?? NotErased(context)
        ?? Limits.Reached(context.Approval!.Comments.Count, Limits.Comments, "comments")
        ?? context.Accept(command, command.Caller, EventOf(context.Approval!, command));

    public static GuardResult Remind(DecisionContext context, ApprovalCommand.Remind command) =>
        Guard.MustBeVisible(context, command.Caller)
        ?? Guard.Replay(context, command)
        ?? Guard.MustBeStarterOrOperator(context, command.Caller, "Only the requester can send reminders.")
        ?? Guard.MustMatchVersion(context, command)
        ?? Guard.MustNeedVotes(context)
        ?? WasJustReminded(context)
        ?? Limits.Reached(context.Approval!.Nudges, Limits.Nudges, "manual reminders")
        ?? context.Accept(command, command.Caller, Reminder(context.Approval!));

    private static ApprovalEvent.Commented EventOf(Approval approval, ApprovalCommand.AddComment command) =>
        new(approval.NameOf(command.Caller), command.Text) { CouldVote = VoteRules.MayVoteNowOrLater(approval, command.Caller) };

    private static GuardResult? MayComment(DecisionContext context, Caller caller) =>
        caller.Is(Roles.Approver | Roles.Operator) || context.Approval!.IsRequester(caller) || IsAdminApprover(context.Approval!, caller)
            ? null
            : GuardResult.Refused(RefusalCode.Forbidden, "Only the requester and users with the approver role can comment.");

    private static bool IsAdminApprover(Approval approval, Caller caller) =>
        approval.AdmitsAsApprover(caller) && VotingRight.Of(approval, caller).CountsAnywhere(approval);

    /// <summary>A decided approval accepts comments, because people may discuss the decision. An erased approval does not.</summary>
    private static GuardResult? NotErased(DecisionContext context) => context.Approval is Approval.Decided { Erased: true }
        ? GuardResult.Refused(RefusalCode.AlreadyDecided, "This approval was erased and no longer accepts comments.")
        : null;

    private static GuardResult? WasJustReminded(DecisionContext context) =>
        context.Approval!.NudgedAt is { } last && context.Now - last < ReminderPause ? GuardResult.Done : null;

    private static ApprovalEvent.Reminded Reminder(Approval approval) => new(QuorumProgress.Of(approval).WaitingOn, approval.RemindersSent, Scheduled: false);
}
