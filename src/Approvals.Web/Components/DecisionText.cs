using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>How a decision was made, as a sentence without its final period.</summary>
internal static class DecisionText
{
    public static Sentence Of(Approval.Decided request)
    {
        if (request.IsRejectedForWindow())
            return Sentence.Plain("Rejected because its start window had already ended");
        return request.IsRejectedForHold()
            ? Sentence.Plain("Rejected because the requester can't wait until the hold ends")
            : Of(request.Decision);
    }

    public static Sentence Of(Decision decision)
    {
        var outcome = decision.Outcome.ToString();
        var by = Sentence.ShortList(decision.By);
        return decision.Cause switch
        {
            Cause.Cancel when decision.By is [var only] && IsServer(only) => Sentence.Of($"{outcome} automatically"),
            Cause.Votes or Cause.Cancel => Sentence.Of($"{outcome} by {by}"),
            Cause.Timeout when decision.FollowsSilence() => Sentence.Of($"{outcome} by {by} after an earlier stage passed by timeout"),
            Cause.Override => Sentence.Of($"{outcome} in an override by {by}"),
            Cause.Allowance => Sentence.Of($"{outcome} under an allowance granted by {by}"),
            _ => Sentence.Plain(WithoutNames(decision.Outcome, decision.Cause)),
        };
    }

    /// <inheritdoc cref="ServerNames.ActsOnRequests"/>
    public static bool IsServer(Principal actor) => ServerNames.ActsOnRequests(actor);

    /// <summary>The outcome and its cause, without the people who decided.</summary>
    public static string WithoutNames(Outcome outcome, Cause cause) => outcome + cause switch
    {
        Cause.Timeout => " because the deadline passed",
        Cause.Auto => $" by an {RuleOf(outcome)} rule",
        Cause.Unreachable => " because too few approvers were left",
        Cause.Superseded => " because a newer request replaced it",
        Cause.Allowance => " under an allowance",
        _ => "",
    };

    /// <summary>The kind of rule that decides a request automatically with this outcome.</summary>
    public static string RuleOf(Outcome outcome) => outcome == Outcome.Approved ? "auto-approval" : "auto-rejection";
}
