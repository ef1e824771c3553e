using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;

namespace Approvals.Facts.Summary;

/// <summary>
/// The only answer to "what is this request's state, in words?": its state, what it waits for, what happens next, and its decision.
/// Pages, cards and messages only lay it out. Each part is computed when it is read, because a list row needs few of them.
/// </summary>
public sealed class RequestSummary(Approval approval, DateTimeOffset now)
{
    public RequestState State => approval.EffectiveStatusAt(now) switch
    {
        _ when approval.AppliedAt() is not null => RequestState.Applied,
        EffectiveStatus.Revoked => RequestState.Revoked,
        _ when approval.IsSuperseded() => RequestState.Superseded,
        EffectiveStatus.Approved => RequestState.Approved,
        EffectiveStatus.Rejected when ChangeSummary.Of(approval) is not null => RequestState.ChangesRequested,
        EffectiveStatus.Rejected => RequestState.Rejected,
        EffectiveStatus.Cancelled => RequestState.Cancelled,
        EffectiveStatus.Expired => RequestState.Expired,
        _ => NeedsVotes ? RequestState.Pending : RequestState.OnHold,
    };

    public string Label => State switch
    {
        RequestState.OnHold => "On hold",
        RequestState.ChangesRequested => ChangeSummary.Title,
        var state => state.ToString(),
    };

    public bool NeedsVotes => approval is Approval.Pending { Ready: null };

    public ProgressSummary Progress => field ??= new ProgressSummary(approval);

    /// <summary>The freeze or start time that delays the decision or the start. A superseded request waits for neither.</summary>
    public HoldSummary? Hold => Describe(approval.HoldAt(now) ?? approval.Freezes?.StartHoldOf(approval, now));

    /// <summary>The hold for a message. A message that asks for votes can outlive a freeze, so it promises only the start time.</summary>
    public HoldSummary? LastingHold => Describe(NeedsVotes ? FreezeSet.None.HoldOf(approval, now) : approval.HoldAt(now));

    /// <summary>How a request that is on hold without votes will be approved; otherwise null.</summary>
    public string? AfterHold => approval is Approval.Pending { Ready.Grounds.Cause: var cause and not Cause.Votes }
        ? $"After the hold: {DecisionSummary.WithoutNames(Outcome.Approved, cause)}."
        : null;

    /// <summary>How another run of its concurrency group affects an approval. A pending request says so in its notices.</summary>
    public string? Order => State switch
    {
        RequestState.Superseded when approval is Approval.Decided => $"{WhySuperseded(approval)}, so this one can't start.",
        RequestState.Approved when approval.RunningBeforeAt(now) is not null => "Waiting for another run in this concurrency group to end.",
        _ => null,
    };

    /// <summary>Null while the request is pending.</summary>
    public DecisionSummary? Decision => approval is Approval.Decided decided ? DecisionSummary.Of(decided) : null;

    public DecisionSummary? Revocation => approval is Approval.Decided { Revocation: { } revoked } ? DecisionSummary.Of(revoked) : null;

    /// <summary>The revocation, or else the decision, so that a revoked approval is never presented as valid.</summary>
    public DecisionSummary? LatestDecision => Revocation ?? Decision;

    /// <inheritdoc cref="ReasonTimes"/>
    public string FormatReason(string reason, Func<DateTimeOffset, string> formatTime) => ReasonTimes.Format(approval, reason, formatTime);

    /// <summary>Whether the approved action has started. Null if the request has no action, or if its result says more.</summary>
    public string? Start => approval is Approval.Decided decided ? StartText.Of(decided) : null;

    /// <summary>Like <see cref="Start"/>, but it stays true when the action starts, because not every message is updated then.</summary>
    public string? LastingStart => approval is Approval.Decided decided ? StartText.Lasting(decided) : null;

    /// <summary>The result to show as the action's state. Null while a later attempt has none.</summary>
    public ReportedResult? Result => (approval as Approval.Decided)?.CurrentResult;

    /// <summary>The result that replaces the <see cref="Label"/> in a table. A revocation outranks a success, but not a failure.</summary>
    public ReportedResult? ListedResult => State == RequestState.Revoked && Result?.Outcome == ResultOutcome.Succeeded ? null : Result;

    /// <summary>Such as <c>Attempt 2</c>. Null before the second attempt.</summary>
    public string? ListedAttempt => approval is Approval.Decided { AttemptCount: > 1 and var number } ? $"Attempt {number}" : null;

    /// <inheritdoc cref="AttemptText.AfterOutcome"/>
    public string OnAttempt => approval is Approval.Decided decided ? AttemptText.AfterOutcome(decided) : "";

    /// <inheritdoc cref="AttemptText.Retry"/>
    public string? Retry => approval is Approval.Decided decided ? AttemptText.Retry(decided) : null;

    /// <summary>The start time or window. Null if the request has none, or if the text of its <see cref="Hold"/> names it.</summary>
    public string? StartTime(Func<DateTimeOffset, string> writeTime) => approval.Request switch
    {
        _ when approval is Approval.Pending && Hold is not null => null,
        { NotBefore: { } start, WindowEnd: { } end } => $"Start window: {writeTime(start)} to {writeTime(end)}",
        { NotBefore: { } start } => $"Start time: {writeTime(start)}",
        _ => null,
    };

    /// <summary>When the approval expires or expired. Null if it has no such time, or if something else ended it.</summary>
    public string? Validity(Func<DateTimeOffset, string> writeTime)
    {
        if (approval is not Approval.Decided { ValidUntil: { } end } decided)
            return null;

        return State switch
        {
            RequestState.Approved => $"Valid until {writeTime(end)}.",
            RequestState.Expired when decided.IsExpiredByRestore => $"Expired on {writeTime(end)}, when the database was restored.",
            RequestState.Expired => $"Expired on {writeTime(end)}.",
            _ => null,
        };
    }

    /// <summary>The words that complete "at the deadline, the request is …", such as <c>rejected</c>.</summary>
    /// <param name="forecast">Null if the request does not approve on timeout, or if the forecast could not be read.</param>
    /// <param name="withReason">False for a heading.</param>
    /// <param name="withNames">False for chat markup, in which a name could be a link or a mention.</param>
    public Sentence AtDeadline(SilenceOutcome? forecast, bool withReason = true, bool withNames = true)
    {
        if (approval.Ready is not null)
            return Sentence.Plain("rejected");
        if (approval.TimeoutAction == TimeoutAction.Approve)
            return Sentence.Plain(withReason ? ForecastText.Of(forecast) : ForecastText.WithoutReason(forecast));

        var nextLevel = approval.Request.Escalation.ElementAtOrDefault(approval.EscalationLevel);
        if (approval.TimeoutAction != TimeoutAction.Escalate || nextLevel is null)
            return Sentence.Plain("rejected");
        if (approval.OpenStage.IsMandatory)
            return Sentence.Plain("extended");
        return withNames ? Sentence.Of($"escalated to {Sentence.ShortList(nextLevel.To)}") : Sentence.Plain("escalated");
    }

    /// <summary>A warning, without its final period, for a request that silence can approve; otherwise null.</summary>
    public string? DeadlineWarning(SilenceOutcome? forecast) => SilenceRule.AppliesTo(approval) ? ForecastText.Warning(forecast) : null;

    /// <summary>Describes a hold that the caller has read separately from the request.</summary>
    public HoldSummary? Describe(Hold? hold) =>
        hold is null || approval.IsSuperseded() ? null : new HoldSummary(approval, hold, now);

    /// <summary>Says why a request is <see cref="Approval.IsSuperseded">superseded</see>.</summary>
    internal static string WhySuperseded(Approval approval) => approval.SupersededBy() is null
        ? "The policy's environment has changed since this request"
        : "A newer request in this concurrency group has started";
}
