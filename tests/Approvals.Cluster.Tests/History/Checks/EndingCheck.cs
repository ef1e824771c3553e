namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>
/// An approval is decided at most once. Only comments, the erasure and the events of an approved request may follow the decision.
/// </summary>
internal static class EndingCheck
{
    private static readonly string[] OnlyWhenApproved =
        ["started", "run-released", "redeemed", "revoked", "result-reported", "allowance-used", "allowance-ended"];
    private static readonly string[] AfterDecision = ["decided", "commented", "erased", "exempted", .. OnlyWhenApproved];

    public static IEnumerable<string> Breaches(CheckedRun run) => run.Replays.SelectMany(entry => Of(entry.Key, entry.Value));

    private static IEnumerable<string> Of(Guid id, ApprovalReplay replay)
    {
        var decisions = replay.Events.Count(replayedEvent => replayedEvent.Type == "decided");
        if (decisions > 1)
            yield return $"{id}: decided {decisions} times";
        var fromDecision = replay.Events.SkipWhile(replayedEvent => replayedEvent.Type != "decided");
        foreach (var later in fromDecision.Where(replayedEvent => !AfterDecision.Contains(replayedEvent.Type)))
            yield return $"{id}: {later.Type} at version {later.Version}, after the decision";
        foreach (var (replayedEvent, state) in replay.Events.Zip(replay.States))
        {
            if (OnlyWhenApproved.Contains(replayedEvent.Type) && state.Status != "approved")
                yield return $"{id}: {replayedEvent.Type} at version {replayedEvent.Version}, although it is {state.Status}";
        }
    }
}
