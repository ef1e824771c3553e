using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>How a decision was made, as the beginning of a sentence that ends with the time of the decision.</summary>
internal static class DecisionText
{
    public static string Of(Decision decision, ShownNames names) => decision.Cause switch
    {
        Cause.Votes => $"{Capital(decision.Outcome)} by {Names(decision, names)},",
        Cause.Timeout => $"{Capital(decision.Outcome)} because the deadline passed,",
        Cause.Auto => $"{Capital(decision.Outcome)} automatically by an {RuleOf(decision.Outcome)} rule,",
        Cause.Cancel => $"Cancelled by {Names(decision, names)},",
        Cause.Override => $"{Capital(decision.Outcome)} in an override by {Names(decision, names)},",
        Cause.Unreachable => $"{Capital(decision.Outcome)} because too few eligible approvers remained,",
        Cause.Superseded => $"{Capital(decision.Outcome)} because a newer request replaced it,",
        Cause.Allowance => $"{Capital(decision.Outcome)} under an allowance granted by {Names(decision, names)},",
        _ => $"{Capital(decision.Outcome)},",
    };

    /// <summary>The kind of rule that decides a request automatically with this outcome.</summary>
    public static string RuleOf(Outcome outcome) => outcome == Outcome.Approved ? "auto-approval" : "auto-rejection";

    private static string Capital(Outcome outcome) => outcome.ToString();

    private static string Names(Decision decision, ShownNames names) => DisplayText.List(decision.By.Select(names.Text));
}
