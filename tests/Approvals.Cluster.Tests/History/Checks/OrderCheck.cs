namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>
/// The runs of one concurrency group never overlap, none starts after a newer one, and no group stays blocked after its run has ended.
/// It judges only by what clients sent and saw. Every start in a group reports a result, and each request has its own run.
/// </summary>
internal static class OrderCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run) => run.Replays
        .Where(entry => GroupOf(entry.Value) is not null)
        .OrderBy(entry => (entry.Value.Events[0].At, entry.Key))
        .GroupBy(entry => GroupOf(entry.Value), entry => entry.Key, StringComparer.Ordinal)
        .SelectMany(group => Of([.. group], [.. group.SelectMany(run.On)]));

    /// <returns>Null unless <see cref="Load.OrderClient"/> made the request.</returns>
    public static string? GroupOf(ApprovalReplay replay) => replay.ValueAt("/order")?.GetString();

    /// <param name="requests">Oldest first.</param>
    public static IEnumerable<string> Of(IReadOnlyList<Guid> requests, IReadOnlyList<Operation> operations)
    {
        var starts = operations.Where(operation => operation is { Verb: Verb.Start, End: not End.Fail }).ToLookup(start => start.Approval);
        var ends = operations.Where(operation => operation is { Verb: Verb.ReportResult or Verb.ReleaseRun, End: not End.Fail })
            .ToLookup(end => end.Verb == Verb.ReleaseRun ? Guid.Parse(end.Argument!) : end.Approval);
        List<ObservedRun> runs = [.. requests.Select(id => new ObservedRun(id, [.. starts[id]], [.. ends[id]]))];
        return OfStarts(runs).Concat(operations.SelectMany(operation => OfRefusal(operation, runs)));
    }

    private static IEnumerable<string> OfStarts(List<ObservedRun> runs)
    {
        var started = runs.FindAll(run => run.Allowed is not null);
        foreach (var (index, older) in started.Index())
        {
            foreach (var newer in started.Skip(index + 1))
            {
                if (older.Starts.Exists(start => start.End == End.Ok && start.Invoked > newer.Allowed!.Completed))
                    yield return $"{older.Id}: started after the newer {newer.Id}";
                else if (!older.MayHaveEndedBefore(newer.Allowed!))
                    yield return $"{older.Id}: had not ended when the newer {newer.Id} started";
            }
        }
    }

    private static IEnumerable<string> OfRefusal(Operation refused, List<ObservedRun> runs)
    {
        if (refused.Code == "superseded")
        {
            var newer = runs.SkipWhile(run => run.Id != refused.Approval).Skip(1);
            if (!newer.Any(run => run.MayHaveStartedBefore(refused)))
                yield return $"{refused.Approval}: {refused} was superseded, but nothing newer had started";
        }

        if (refused.Code == "in-progress" && runs.Find(run => run.Id == refused.Running)?.MayBlock(refused) != true)
            yield return $"{refused.Approval}: {refused} was blocked by {refused.Running}, which was not in progress";
    }

    /// <param name="Starts">The starts that were not refused.</param>
    /// <param name="Ends">The results and releases that were not refused.</param>
    private sealed record ObservedRun(Guid Id, List<Operation> Starts, List<Operation> Ends)
    {
        public Operation? Allowed { get; } = Starts.Where(start => start.End == End.Ok).MinBy(start => start.Completed);

        public bool MayHaveStartedBefore(Operation other) => Starts.Exists(start => start.Invoked < other.Completed);

        /// <summary>Every attempt needs its own end. An unanswered end can take effect at any later time.</summary>
        public bool MayHaveEndedBefore(Operation other) => Starts.Where(start => start.End == End.Ok).All(start =>
            Ends.Exists(end => end.Invoked < other.Completed && !end.WasAcknowledgedBefore(start.Invoked)));

        /// <summary>An unanswered start can arrive after the result. Like any repeat, it then holds the group again.</summary>
        public bool MayBlock(Operation other) => MayHaveStartedBefore(other)
            && (Starts.Exists(start => start.End == End.Unknown) || !HasEndedBefore(other));

        private bool HasEndedBefore(Operation other) => Starts.Where(start => start.Invoked < other.Completed).All(start =>
            Ends.Exists(end => end.Invoked > start.Invoked && end.WasAcknowledgedBefore(other.Invoked)));
    }
}
