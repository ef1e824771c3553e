using Approvals.Domain.Comments;
using Approvals.Domain.Participants;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Silence;

/// <summary>
/// The only answer to "does silence pass this stage?". Silent approvers count as approving. The stage passes if that completes it, nobody
/// has rejected, no approver has commented without approving, and the server has been able to store votes throughout the final period.
/// </summary>
public static class SilenceRule
{
    /// <summary>True if the request is pending, and its deadline treats silence as consent.</summary>
    public static bool AppliesTo(Approval? approval) =>
        approval is Approval.Pending { TimeoutAction: TimeoutAction.Approve, Deadline: not null };

    /// <summary>True if a decision at this time needs the evidence.</summary>
    public static bool IsDue(Approval? approval, DateTimeOffset now) => AppliesTo(approval) && approval!.Deadline <= now;

    /// <summary>What the timeout that is due does; null if silence plays no part in it.</summary>
    public static SilenceOutcome? AtTimeout(Approval approval, SilenceEvidence? evidence, DateTimeOffset now)
    {
        if (AppliesTo(approval))
            return Evaluate(approval, evidence, now);
        if (approval.IsSilenceBlockedByStartTime)
            return new SilenceOutcome(SilenceObstacle.StartTime);
        return approval.IsSilenceBlockedByMandatoryStage ? new SilenceOutcome(SilenceObstacle.MandatoryStage) : null;
    }

    /// <summary>Before the deadline, the result is what would happen if nothing changed.</summary>
    /// <param name="approval">A request to which the rule applies, with its comments.</param>
    public static SilenceOutcome Evaluate(Approval approval, SilenceEvidence? evidence, DateTimeOffset now)
    {
        if (approval.Votes.Any(vote => vote.Verdict == Verdict.Reject))
            return new SilenceOutcome(SilenceObstacle.Rejection);
        if (approval.Comments.Any(comment => BreaksSilence(approval, comment)))
            return new SilenceOutcome(SilenceObstacle.Comment);
        if (evidence is null)
            return new SilenceOutcome(SilenceObstacle.NoEvidence);
        if (evidence.MayHaveLostVotes)
            return new SilenceOutcome(SilenceObstacle.Restore);
        var period = FinalPeriod.Of(approval, now);
        var fullTime = TimeSpan.FromMilliseconds(approval.Request.TimeoutIn(approval.Stage) ?? 0);
        var time = approval.Deadline - period.Start;
        if (time < FinalPeriod.Length && time < fullTime)
            return new SilenceOutcome(SilenceObstacle.TooLittleTime);
        if (SilentQuorum.NearestOf(approval, evidence, period) is { Missing: > 0 } quorum)
            return new SilenceOutcome(SilenceObstacle.TooFewApprovers) { Missing = quorum.Missing, Groups = quorum.LackingGroups() };
        if (evidence.AvailableSince > period.Start)
            return new SilenceOutcome(SilenceObstacle.Outage);
        var hasNextStage = approval.Stage + 1 < approval.Request.Stages.Count;
        return new SilenceOutcome(Obstacle: null) { OpensNextStage = hasNextStage };
    }

    /// <summary>True if no stage can pass by silence until the comment's author approves.</summary>
    public static bool BreaksSilence(Approval approval, Comment comment)
    {
        if (approval.Request.TimeoutAction != TimeoutAction.Approve)
            return false;
        // If an older version has left the author's right unknown, only those who certainly cannot vote are ignored.
        var couldVote = comment.CouldVote ?? !approval.Request.KeepsFromDeciding(comment.By);
        return couldVote && approval.VoteOf(comment.By)?.Verdict != Verdict.Approve;
    }

    /// <summary>How many approvals all stages can need together. A rule with that many silent approvers never runs out of them.</summary>
    public static int MostApprovals(ApprovalRequest request) =>
        request.Stages.Sum(stage => stage.Sets().Max(rules => rules.Sum(rule => rule.Min)));
}
