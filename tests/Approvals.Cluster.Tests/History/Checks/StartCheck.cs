namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>
/// At most one run claims an approval, nothing starts after its revocation, and the journal records each attempt once.
/// <see cref="HoldCheck"/> finds a start during a freeze.
/// </summary>
internal static class StartCheck
{
    /// <summary>The argument of a start without a claim. The load never mixes these with claims on one approval.</summary>
    public const string Replay = "replay";

    public static IEnumerable<string> Breaches(CheckedRun run) =>
        run.Replays.SelectMany(entry => Of(entry.Value, [.. run.On(entry.Key)]).Select(breach => $"{entry.Key}: {breach}"));

    public static bool IsStart(Operation operation) => operation.Verb is Verb.Start or Verb.Collect;

    private static bool IsCollectedRefusal(Operation operation) => operation is { Verb: Verb.Collect, Seen: "rejected" or "cancelled" };

    private static IEnumerable<string> Of(ApprovalReplay replay, List<Operation> operations) =>
        OfJournal(replay, operations.FindAll(IsStart)).Concat(OfResponses(replay, operations));

    private static IEnumerable<string> OfJournal(ApprovalReplay replay, List<Operation> starts)
    {
        var events = replay.EventsOf("started").ToList();
        var results = replay.EventsOf("result-reported").ToList();
        if (events.CountBy(started => results.Count(result => result.Version < started.Version)).Any(attempt => attempt.Value > 1))
            yield return $"started {events.Count} times, with no result in between";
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
        var runs = allowed.Where(start => start.Argument != Replay).DistinctBy(start => start.Key).Count();
        if (runs > 1)
            yield return $"{runs} runs were allowed to start";
        foreach (var refused in operations.Where(start => start is { Argument: Replay, Code: "already-collected" }))
            yield return $"{refused} was refused, although nothing had claimed the approval";
        foreach (var start in allowed)
        {
            var attempt = AttemptOf(start, replay, operations);
            if (replay.EventsOf("started").Count(started => started.Version <= start.Version) < attempt)
                yield return $"{start} was allowed, but the journal has no start for attempt {attempt}";
            if (operations.Exists(revoke => revoke.Verb == Verb.RevokeApproval && revoke.WasAcknowledgedBefore(start.Invoked)))
                yield return $"{start} was allowed after a revocation";
        }
    }

    /// <summary>Only the runs of a concurrency group retry. Each of their results has its own message.</summary>
    private static int AttemptOf(Operation start, ApprovalReplay replay, List<Operation> operations)
    {
        if (OrderCheck.GroupOf(replay) is null)
            return 1;
        var earlier = operations.Where(result => result.Verb == Verb.ReportResult && result.WasAcknowledgedBefore(start.Invoked));
        return earlier.DistinctBy(result => result.Argument).Count() + 1;
    }
}
