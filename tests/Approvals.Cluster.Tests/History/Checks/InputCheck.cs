namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>Every approver that a decision names agreed to its amount.</summary>
internal static class InputCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run) => run.Replays.SelectMany(entry => Of(entry.Key, entry.Value));

    public static string? AmountOf(ReplayedEvent replayed) => replayed.Event.Member("inputs")?.Member("amount")?.GetRawText();

    private static IEnumerable<string> Of(Guid id, ApprovalReplay replay)
    {
        if (replay.Decided is not { } decided || decided.Text("cause") != "votes" || decided.Text("outcome") != "approved")
            yield break;
        foreach (var approver in decided.Event.Member("by")?.EnumerateArray().Select(name => name.GetString()) ?? [])
        {
            var vote = replay.EventsOf("vote-cast").LastOrDefault(cast => cast.Text("by") == approver);
            if (vote is not null && AmountOf(vote) != AmountOf(decided))
                yield return $"{id}: {approver} agreed to the amount {AmountOf(vote)}, but the decision has {AmountOf(decided)}";
        }
    }
}
