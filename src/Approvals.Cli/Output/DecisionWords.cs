using Approvals.Client.Contracts;

namespace Approvals.Cli.Output;

/// <summary>Puts a decision into words, such as <c>Rejected by ben@example.com: Tests are red.</c></summary>
internal static class DecisionWords
{
    public static string Of(Decision decision)
    {
        var by = decision.By.Count == 0 ? "" : $" by {NamesOf(decision)}";
        var how = decision switch
        {
            { Cause: "allowance" } => $" under an allowance granted{by}",
            _ when FollowsSilence(decision) => $"{by} after an earlier stage passed by timeout",
            _ => by + Because(decision.Cause),
        };
        return decision.Outcome + how + (string.IsNullOrEmpty(decision.Reason) ? "" : $": {decision.Reason}");
    }

    /// <summary>The voters or the cause of a decision, as a table cell.</summary>
    public static string? Decider(Decision? decision) => decision switch
    {
        null => null,
        { Cause: "override" or "allowance" } => $"{NamesOf(decision)} ({decision.Cause})",
        _ when FollowsSilence(decision) => $"{NamesOf(decision)} (after a timeout)",
        { By.Count: > 0 } => NamesOf(decision),
        { Cause: "auto" } => "a rule",
        { Cause: "timeout" } => "the deadline",
        { Cause: "superseded" } => "a newer request",
        { Cause: "unreachable" } => "lack of approvers",
        _ => decision.Cause,
    };

    /// <summary>The words that follow the outcome. They are empty if people decided in the usual way.</summary>
    public static string Because(string? cause) => cause switch
    {
        null or "votes" or "cancel" => "",
        "auto" => " automatically by a rule",
        "timeout" => " because the deadline passed",
        "override" => " in an override",
        "allowance" => " under an allowance",
        "superseded" => " because a newer request replaced it",
        "unreachable" => " because too few approvers were left",
        _ => $" ({cause})",
    };

    private static bool FollowsSilence(Decision decision) =>
        decision is { Outcome: ApprovalStatus.Approved, Cause: "timeout", By.Count: > 0 };

    /// <summary>A service keeps its prefix, and so does a user whose name could be taken for another kind of principal.</summary>
    private static string NamesOf(Decision decision) => string.Join(", ", decision.By.Select(name =>
        name.Split(':') is ["user", var user] ? user : name));
}
