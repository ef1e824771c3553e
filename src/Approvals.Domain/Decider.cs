using Approvals.Domain.Allowances;
using Approvals.Domain.Comments;
using Approvals.Domain.Creation;
using Approvals.Domain.Delegations;
using Approvals.Domain.Holds;
using Approvals.Domain.Redeeming;
using Approvals.Domain.Reporting;
using Approvals.Domain.Revoking;
using Approvals.Domain.Silence;
using Approvals.Domain.Stages;
using Approvals.Domain.Starting;
using Approvals.Domain.Timers;
using Approvals.Domain.Voting;

namespace Approvals.Domain;

/// <summary>The entry point to the rules of an approval. The rules live only in this project, as pure functions.</summary>
public static class Decider
{
    /// <summary>A commit takes longer only while the database is overloaded.</summary>
    private static readonly TimeSpan LongestCommit = TimeSpan.FromSeconds(2);

    /// <summary>Decides a command. Timers that are due are applied first, so that nobody votes after the deadline.</summary>
    /// <remarks>A start, a redemption or the release of a run needs the overload with <see cref="StartFacts"/>.</remarks>
    /// <param name="approval">The newest known state; null if there is none. The database confirms it when the result is committed.</param>
    /// <param name="now">The database's time.</param>
    /// <param name="commandId">The same for every repeat of this command by the transport; empty if the command is sent only once.</param>
    /// <param name="evidence">See <see cref="DecisionContext.Evidence"/>.</param>
    /// <param name="freezes">Required if the result will be committed. Defaults to the snapshot attached to the state.</param>
    public static DecisionResult Decide(
        Guid id, Approval? approval, ApprovalCommand command, DateTimeOffset now, Guid commandId = default,
        SilenceEvidence? evidence = null, FreezeSet? freezes = null)
    {
        var context = new DecisionContext(id, approval, now, commandId) { Evidence = evidence, Freezes = freezes ?? approval?.Freezes };
        return Decide(context, command, facts: null);
    }

    /// <summary>Decides any command, with the facts that a start needs. The other overload describes the remaining parameters.</summary>
    public static DecisionResult Decide(
        Guid id, Approval? approval, StartFacts facts, ApprovalCommand command, DateTimeOffset now, Guid commandId = default,
        SilenceEvidence? evidence = null)
    {
        var state = approval is null ? null : facts.ApplyTo(approval);
        return Decide(new DecisionContext(id, state, now, commandId) { Evidence = evidence, Freezes = facts.Freezes }, command, facts);
    }

    private static DecisionResult Decide(DecisionContext context, ApprovalCommand command, StartFacts? facts)
    {
        var approval = context.Approval;
        TimerRules.ApplyDue(context);
        context.NotAfter = LatestCommitOf(context, approval);
        var wasReady = context.Approval?.Ready is not null;
        var result = command switch
        {
            // A repeat is checked before every rule, because the command has had its effect, and later events do not undo it.
            _ when context.IsRepeat => GuardResult.Done,
            ApprovalCommand.Create create => CreateRules.Create(context, create),
            ApprovalCommand.CastVote cast => VoteRules.Cast(context, cast),
            ApprovalCommand.RetractVote retract => VoteRules.Retract(context, retract),
            ApprovalCommand.Delegate delegation => DelegationRules.Delegate(context, delegation),
            ApprovalCommand.Replace replace => ReplacementRules.Replace(context, replace),
            ApprovalCommand.RevokeDelegation revoke => DelegationRules.Revoke(context, revoke),
            ApprovalCommand.AddComment comment => CommentRules.Comment(context, comment),
            ApprovalCommand.Remind remind => CommentRules.Remind(context, remind),
            ApprovalCommand.Cancel cancel => CompletionRules.Cancel(context, cancel),
            ApprovalCommand.Override decide => CompletionRules.Override(context, decide),
            ApprovalCommand.Exempt exempt => ExemptionRules.Exempt(context, exempt),
            ApprovalCommand.ReturnToApprovers withdrawn => HoldRules.ReturnToApprovers(context, withdrawn),
            ApprovalCommand.Supersede supersede => CompletionRules.Supersede(context, supersede),
            ApprovalCommand.Start start => StartRules.Start(context, start, Required(facts)),
            ApprovalCommand.ReleaseRun release => OrderRules.Release(context, release, Required(facts)),
            ApprovalCommand.Redeem redeem => RedemptionRules.Redeem(context, redeem, Required(facts)),
            ApprovalCommand.Revoke revoke => RevocationRules.Revoke(context, revoke),
            ApprovalCommand.ReportResult report => ResultRules.Report(context, report),
            ApprovalCommand.UseAllowance use => AllowanceRules.Use(context, use),
            ApprovalCommand.EndAllowance end => AllowanceRules.End(context, end),
            ApprovalCommand.Erase erase => CompletionRules.Erase(context, erase),
            ApprovalCommand.Pseudonymize rename => CompletionRules.Pseudonymize(context, rename),
            ApprovalCommand.RunDueTimers => GuardResult.Done,
            _ => throw new InvalidOperationException($"Unsupported command type: {command.GetType().Name}."),
        };
        // A return to the approvers resumes the paused timers, and one of them can already be due.
        if (wasReady)
            TimerRules.ApplyDue(context);
        // The release comes last, so that an objection or cancellation that arrives before it still takes effect.
        HoldRules.Release(context);
        if (approval is null)
            context.NotAfter = LatestCreationOf(context);
        return context.Conclude(result.Refusal);
    }

    private static StartFacts Required(StartFacts? facts) =>
        facts ?? throw new InvalidOperationException("This command cannot be decided without the facts that a start needs.");

    /// <summary>
    /// A new approval must be committed before its first timer is due, because no node can run a timer that is not stored yet.
    /// If the commit comes later, the entity decides the command again, and the timers count from then.
    /// </summary>
    private static DateTimeOffset? LatestCreationOf(DecisionContext context)
    {
        if (ApprovalTimers.Upcoming(context.Approval) is not [var first, ..])
            return null;
        var earliest = context.Now + LongestCommit;
        return first.At > earliest ? first.At : earliest;
    }

    /// <summary>
    /// The time before which the result must be committed: the deadline. A deadline that this decision itself has set leaves at least the time of a
    /// commit, because otherwise each attempt could come too late, and the approval would never be created or never time out.
    /// </summary>
    private static DateTimeOffset? LatestCommitOf(DecisionContext context, Approval? before)
    {
        var deadline = EndOf(context.Approval);
        return deadline is null || deadline == EndOf(before) || deadline - context.Now >= LongestCommit ? deadline : context.Now + LongestCommit;
    }

    /// <summary>When a timer ends what commands rely on: the vote, or what the approval allows.</summary>
    private static DateTimeOffset? EndOf(Approval? approval) => approval switch
    {
        Approval.Pending pending => pending.Deadline,
        Approval.Decided { Allowance: { Ended: null } allowance } => allowance.Until,
        _ => null,
    };
}
