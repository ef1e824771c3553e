using Approvals.Domain.Holds;
using Approvals.Domain.Participants;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Revoking;

namespace Approvals.Domain.Restoring;

/// <summary>
/// Applies to a restored request whatever restricted it after the backup. No rule approves anything, so due timers are not applied.
/// </summary>
public static class RestoreRules
{
    private const string Reason = "The database was restored, and this request was decided or restricted after the backup.";
    private const string ReasonAfterUse = Reason + " Its action may already have run. Check that before you ask again.";

    private static readonly Caller Server = new(ServerNames.Server, [], Roles.Operator);

    /// <summary>Cancels a request that was ready before an incomplete restore, because its release or an objection may be lost.</summary>
    public static ApprovalCommand.Cancel CancelReady { get; } =
        new(Server, "The database was restored while this request was on hold. Check whether its action has run before you ask again.");

    /// <summary>Repeats the lost events unchanged, if they neither approve the request nor leave it open.</summary>
    /// <returns>Null if the events must not be repeated.</returns>
    public static DecisionResult? Repeat(Approval restored, LaterState later)
    {
        if (later.LostEvents is not [_, ..] events || (restored is Approval.Pending && !IsRefused(later.Approval)))
            return null;
        var after = events.Aggregate(restored, (state, recorded) => Evolver.Evolve(state, recorded));
        return new DecisionResult(after, events, null) { NotBefore = null, NotAfter = null, Changed = true };
    }

    /// <summary>Raises new events for the restrictions that the request still lacks. A second call raises none.</summary>
    /// <param name="erasedPeople">The names that were erased after the backup.</param>
    public static DecisionResult Restrict(Approval restored, LaterState later, IEnumerable<Principal> erasedPeople, DateTimeOffset now)
    {
        var context = new DecisionContext(restored.Id, restored, now, Guid.Empty);
        var names = erasedPeople.Where(name => PersonEraser.IsNamed(restored, name) && !PersonEraser.IsNamed(later.Approval, name))
            .ToList();
        var isErased = later.Approval is Approval.Decided { Erased: true };
        var isSpent = IsRefused(later.Approval) || IsSpent(restored, later);
        // Its timeout or release would approve it a second time.
        var approvesItself = later.Approval is Approval.Decided
            && (restored.TimeoutAction == TimeoutAction.Approve || restored.Ready is not null);
        var mustEnd = isSpent || approvesItself || isErased || names.Count > 0;
        var mayHaveRun = later.WasUsed || later.Approval is Approval.Decided { AttemptCount: > 0 };
        var reason = mayHaveRun ? ReasonAfterUse : Reason;
        if (restored is Approval.Pending && (mustEnd || !TryRestrictVotes(context, later) || !TryReopen(context, later)))
            CompletionRules.Cancel(context, new ApprovalCommand.Cancel(Server, reason));
        else if (isSpent && !WasCancelledByRestore(later.Approval))
            RevocationRules.Revoke(context, new ApprovalCommand.Revoke(Server, reason));
        if (isErased)
            CompletionRules.Erase(context, new ApprovalCommand.Erase(Server, Reason));
        foreach (var name in names)
        {
            _ = isErased
                ? CompletionRules.Erase(context, new ApprovalCommand.Erase(Server, Reason, name))
                : CompletionRules.Pseudonymize(context, new ApprovalCommand.Pseudonymize(Server, name, Pseudonyms.For(restored.Id)));
        }

        return context.Conclude(null);
    }

    private static bool IsRefused(Approval approval) => approval is Approval.Decided { Decision.Outcome: not Outcome.Approved };

    /// <summary>Undoing a restore must not turn its own cancellation into a revocation.</summary>
    private static bool WasCancelledByRestore(Approval approval) =>
        approval is Approval.Decided { Decision: { Cause: Cause.Cancel, By: [var by] } } && by == ServerNames.Server;

    /// <summary>True if the approval was revoked or used in a way that the restored request does not show.</summary>
    private static bool IsSpent(Approval restored, LaterState later)
    {
        var known = restored as Approval.Decided;
        return later.Approval is Approval.Decided decided
            && ((later.WasUsed && (known is null || known.Request.Administration is not null))
                || decided.Revocation is not null
                || decided.Redemptions.Any(made => known?.RedemptionFor(made.Audience) is null)
                || HasLostAttempt(known, decided)
                || (decided.Allowance is not null && decided.Version > restored.Version && !decided.Erased));
    }

    /// <summary>
    /// True if a result or a later attempt is missing. A lost first start does not count: a claim is carried over separately, and a start
    /// without a claim can be replayed anyway.
    /// </summary>
    private static bool HasLostAttempt(Approval.Decided? known, Approval.Decided later)
    {
        if (later.Result is not { } result)
            return false;
        if (known?.Result is not { } knownResult)
            return true;
        return result.At > knownResult.At || (later.Version > known.Version && later.AttemptCount > known.AttemptCount);
    }

    /// <summary>Returns a ready request to its approvers if that happened after the backup.</summary>
    /// <returns>False if its votes would still approve it, so that only ending the request is safe.</returns>
    private static bool TryReopen(DecisionContext context, LaterState later)
    {
        var restored = context.Pending;
        if (restored.Ready is null || later.Approval.ReadyAt == restored.ReadyAt || later.Approval.UpdatedAt < restored.ReadyAt)
            return true;
        if (QuorumProgress.IsStageComplete(restored))
            return false;
        HoldRules.Reopen(context);
        return true;
    }

    /// <returns>False if a rejecting vote cannot be repeated, so that only ending the request is safe.</returns>
    private static bool TryRestrictVotes(DecisionContext context, LaterState later)
    {
        var (restored, newer) = (context.Approval!, later.Approval);
        foreach (var vote in restored.Votes.Where(vote => vote.Verdict == Verdict.Approve && newer.RetractedBy.Contains(vote.By)))
        {
            if (vote.Stage == restored.Stage && vote.At < newer.UpdatedAt && newer.VoteOf(vote.By)?.At != vote.At)
                context.Raise(new ApprovalEvent.VoteRetracted(vote.By, vote.Stage));
        }

        foreach (var made in restored.Delegations.Where(made => made.IsActive && newer.DelegationFrom(made.From)?.To != made.To))
        {
            if (newer.Delegations.Any(ended => ended.From == made.From && ended.To == made.To))
                context.Raise(new ApprovalEvent.DelegationRevoked(made.From, made.To));
        }

        var casts = later.LostEvents?.Select(recorded => recorded.Event).OfType<ApprovalEvent.VoteCast>().ToList();
        foreach (var vote in newer.Votes.Where(vote => vote.Verdict == Verdict.Reject))
        {
            if (context.Approval!.VoteOf(vote.By)?.Verdict == Verdict.Reject)
                continue;
            var cast = casts?.FindLast(one => one.By == vote.By);
            if (cast is not { Verdict: Verdict.Reject, Delegators: [] } || cast.Stage != restored.Stage)
                return false;
            context.Raise(cast);
        }

        return true;
    }
}
