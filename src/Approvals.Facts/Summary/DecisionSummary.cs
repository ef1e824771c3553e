using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Revoking;

namespace Approvals.Facts.Summary;

/// <summary>A decision or a revocation in words.</summary>
/// <param name="Title">The outcome, such as <c>Approved</c>.</param>
/// <param name="How">The words that follow the title, such as <c>by ann and bob</c>.</param>
/// <param name="Remarks">The reason or the approvers' comments, without secrets. Null if nobody wrote anything.</param>
public sealed record DecisionSummary(string Title, Sentence How, DateTimeOffset At, Sentence? Remarks)
{
    /// <summary>Null unless the decision requests changes.</summary>
    public ChangeSummary? Changes { get; private init; }

    /// <summary>The <see cref="Remarks"/> and any suggested values, for a place that has no separate layout for the values.</summary>
    public Sentence? Reason => Changes?.ValuesSentence is { } values ? Sentence.Of($"{Remarks}\n{values}") : Remarks;

    /// <summary>The whole sentence, without its final period.</summary>
    public Sentence Text => Sentence.Of($"{Title} {How}");

    /// <summary>The outcome and its cause, without the people who decided.</summary>
    public static string WithoutNames(Outcome outcome, Cause cause) => $"{outcome} {Because(outcome, cause)}".TrimEnd();

    /// <param name="most">The longest list of names.</param>
    public static DecisionSummary Of(Approval.Decided request, int most = Sentence.MaxListed)
    {
        if (ChangeSummary.Of(request) is not { } changes)
            return new(request.Decision.Outcome.ToString(), HowOf(request, most), request.Decision.At, DecisionReason.Of(request));
        var feedback = changes.Feedback is { } text ? Sentence.Plain(Credentials.Mask(text)) : null;
        var author = DecisionMakers.Of(changes.Vote.By, changes.Vote.OnBehalfOf);
        return new(ChangeSummary.Title, Sentence.Of($"by {author}"), request.Decision.At, feedback) { Changes = changes };
    }

    public static DecisionSummary Of(Revocation revocation)
    {
        var reason = string.IsNullOrWhiteSpace(revocation.Reason) ? null : Sentence.Plain(Credentials.Mask(revocation.Reason));
        return new("Revoked", By(revocation.By), revocation.At, reason);
    }

    private static Sentence HowOf(Approval.Decided request, int most) => request switch
    {
        { ReadyAt: not null, Decision: { Outcome: Outcome.Rejected, Cause: Cause.Timeout } } =>
            Sentence.Plain("because it was on hold for too long"),
        { ReadyAt: not null, Decision.Outcome: Outcome.Approved } =>
            Sentence.Of($"{CauseOf(request, most)}, and released from its hold"),
        _ when request.IsRejectedForPromotion() => Sentence.Plain($"because it had not succeeded in {request.Request.Promotion!.From}"),
        _ when request.IsRejectedForWindow() => Sentence.Plain("because its start window had already ended"),
        _ when request.IsRejectedForHold() => Sentence.Plain("because the requester can't wait until the hold ends"),
        _ => CauseOf(request, most),
    };

    private static Sentence CauseOf(Approval.Decided request, int most)
    {
        var decision = request.Decision;
        var people = DecisionMakers.Of(request, most);
        return decision.Cause switch
        {
            Cause.Cancel when decision.By is [var actor] => By(actor),
            Cause.Votes or Cause.Cancel => Sentence.Of($"by {people}"),
            Cause.Timeout when decision.FollowsSilence() => Sentence.Of($"by {people} after an earlier stage passed by timeout"),
            Cause.Override => Sentence.Of($"by {people}, who overrode the vote"),
            Cause.Allowance => Sentence.Of($"under an allowance granted by {people}"),
            _ => Sentence.Plain(Because(decision.Outcome, decision.Cause)),
        };
    }

    private static Sentence By(Principal actor) =>
        ServerNames.ActsOnRequests(actor) ? Sentence.Plain("automatically") : Sentence.Of($"by {actor}");

    private static string Because(Outcome outcome, Cause cause) => cause switch
    {
        Cause.Timeout => "because the deadline passed",
        Cause.Auto => outcome == Outcome.Approved ? "by an auto-approval rule" : "by an auto-rejection rule",
        Cause.Unreachable => "because too few approvers were left",
        Cause.Superseded => "because a newer request replaced it",
        Cause.Allowance => "under an allowance",
        _ => "",
    };
}
