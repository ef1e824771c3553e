namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>
/// A timeout passes a stage exactly if silent approvers complete it, nobody has rejected, and no approver has commented without
/// approving. It can blame an outage only if a fault overlapped the final period.
/// </summary>
internal static class TimeoutCheck
{
    public const string OutageReason =
        "The timeout did not approve this request, because the server was unavailable near the deadline.";

    public static IEnumerable<string> Breaches(CheckedRun run) =>
        from entry in run.Replays
        from timeout in entry.Value.Events.Where(replayedEvent => replayedEvent.IsTimeout)
        let why = FaultOf(entry.Value, timeout, run)
        where why is not null
        select $"{entry.Key}: a timeout caused '{timeout.Type}' at version {timeout.Version}, but {why}";

    private static string? FaultOf(ApprovalReplay replay, ReplayedEvent timeout, CheckedRun run)
    {
        var before = replay.At(timeout.Version - 1)!;
        if (before.Deadline is not { } deadline || timeout.At < deadline)
            return $"the deadline is {before.Deadline:O}";
        var start = new[] { deadline.AddMinutes(-1), replay.States.First(state => state.Stage == before.Stage).At }.Max();
        var actual = timeout.Text("outcome") ?? "open the next stage";
        if (timeout.Text("reason") == OutageReason && !run.Lateness.HadFault(start, timeout.At))
            return "it blames an outage, and there was no fault";
        var mayPass = replay.TimeoutAction == "approve" && !replay.AwaitsMandatoryStage(before) && timeout.Text("reason") != OutageReason;
        var passing = before.Stage + 1 < replay.Stages.Count ? "open the next stage" : "approved";
        var isStopped = HasOpenComment(replay, before);
        var expected = mayPass && !isStopped && IsCompletedBySilence(replay, before, start, run) ? passing : "rejected";
        return actual == expected ? null : $"a timeout was to make it {expected}";
    }

    private static bool HasOpenComment(ApprovalReplay replay, ReplayedState before) => replay.EventsOf("commented")
        .Where(comment => comment.Version <= before.Version && before.VoteOf(comment.Text("by")!)?.Verdict != "approve")
        .Any(comment => CouldVote(replay, comment.Text("by")!, replay.At(comment.Version)!));

    /// <summary>True if the person could vote in the open or a later stage.</summary>
    private static bool CouldVote(ApprovalReplay replay, string person, ReplayedState state)
    {
        var rights = replay.VotingRightsOf(person, state);
        if (person == replay.Requester || rights.Count == 0)
            return false;
        var stages = Enumerable.Range(state.Stage, replay.Stages.Count - state.Stage);
        return stages.Any(stage => NaiveRule.MayCount(replay, state with { Stage = stage }, rights));
    }

    /// <summary>The teams of the load have enough members for all stages together, so an earlier silence takes nobody away.</summary>
    private static bool IsCompletedBySilence(ApprovalReplay replay, ReplayedState before, DateTimeOffset start, CheckedRun run)
    {
        if (before.Votes.Any(vote => vote.Verdict == "reject"))
            return false;
        var first = replay.States.Last(state => state.Version <= before.Version && state.At <= start).Version;
        var period = replay.States.Where(state => state.Version >= first && state.Version <= before.Version).ToList();
        var silent = run.History.Actors.Select(actor => actor.Name)
            .Where(person => person != replay.Requester && before.VoteOf(person) is null)
            .Select(person => new StandingVote(person, "approve", before.Stage, RightsThroughout(person)))
            .Where(vote => vote.VotingRights.Count > 0 && NaiveRule.MayCount(replay, period[0], vote.VotingRights));
        return NaiveRule.IsComplete(replay, before with { Votes = [.. before.Votes, .. silent] });

        List<string> RightsThroughout(string person) => replay.VotingRightsOf(person, before)
            .Where(right => period.TrueForAll(state => replay.VotingRightsOf(person, state).Contains(right)))
            .ToList();
    }
}
