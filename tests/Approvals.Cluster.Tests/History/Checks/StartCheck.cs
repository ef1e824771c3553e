namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>
/// An approval starts at most one run, never after its revocation, and the journal records that start once. <see cref="HoldCheck"/> finds a
/// start during a freeze.
/// </summary>
internal static class StartCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run) =>
        run.Replays.SelectMany(entry => Of(entry.Value, [.. run.On(entry.Key)]).Select(breach => $"{entry.Key}: {breach}"));

    public static bool IsStart(Operation operation) => operation.Verb is Verb.Start or Verb.Collect;

    private static bool IsCollectedRefusal(Operation operation) => operation is { Verb: Verb.Collect, Seen: "rejected" or "cancelled" };

    private static IEnumerable<string> Of(ApprovalReplay replay, List<Operation> operations) =>
        OfJournal(replay, operations.FindAll(IsStart)).Concat(OfResponses(replay, operations));

    private static IEnumerable<string> OfJournal(ApprovalReplay replay, List<Operation> starts)
    {
        var events = replay.EventsOf("started").ToList();
        if (events.Count > 1)
            yield return $"started {events.Count} times";
        foreach (var started in events)
        {
            if (replay.At(started.Version)!.IsRevoked)
                yield return $"started at version {started.Version}, after its revocation";
            if (started.Actor != replay.Requester || !starts.Exists(start => start.Person == started.Actor && start.End != End.Fail))
                yield return $"the requester never asked for the start at version {started.Version}";
        }
    }

    private static IEnumerable<string> OfResponses(ApprovalReplay replay, List<Operation> operations)
    {
        var allowed = operations.FindAll(start => start.End == End.Ok && IsStart(start) && !IsCollectedRefusal(start));
        var runs = allowed.DistinctBy(start => start.Key).Count();
        if (runs > 1)
            yield return $"{runs} runs were allowed to start";
        foreach (var start in allowed)
        {
            if (!replay.EventsOf("started").Any(started => started.Version <= start.Version))
                yield return $"{start} was allowed, but the journal has no start";
            if (operations.Exists(revoke => revoke.Verb == Verb.RevokeApproval && revoke.WasAcknowledgedBefore(start.Invoked)))
                yield return $"{start} was allowed after a revocation";
        }
    }
}
