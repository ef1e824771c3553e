namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>An attempt has at most one result, and only the requester reports it.</summary>
internal static class ResultCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run) => run.Replays.SelectMany(entry => Of(entry.Key, entry.Value));

    private static IEnumerable<string> Of(Guid id, ApprovalReplay replay)
    {
        var results = replay.EventsOf("result-reported").ToList();
        var starts = replay.EventsOf("started").ToList();
        if (results.CountBy(result => starts.Count(started => started.Version < result.Version)).Any(attempt => attempt.Value > 1))
            yield return $"{id}: has {results.Count} results, with no start in between";
        foreach (var result in results.Where(result => result.Actor != replay.Requester))
            yield return $"{id}: {result.Actor} reported a result, and is not the requester";
    }
}
