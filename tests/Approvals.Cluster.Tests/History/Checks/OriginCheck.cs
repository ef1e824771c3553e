namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>Each event that a person caused was requested by this person, and it does not occur more often than it was requested.</summary>
internal static class OriginCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run) =>
        run.Replays.SelectMany(entry => Of(entry.Key, entry.Value, run).Concat(OfRequest(entry.Key, entry.Value, run)));

    private static IEnumerable<string> OfRequest(Guid id, ApprovalReplay replay, CheckedRun run)
    {
        if (replay.Label is null || !run.Creates[replay.Label].Any(create => create.Person == replay.Requester))
            yield return $"{id}: nobody asked for '{replay.Label}'";
    }

    private static IEnumerable<string> Of(Guid id, ApprovalReplay replay, CheckedRun run)
    {
        foreach (var group in replay.Events.Skip(1).Where(IsRequestedDirectly).GroupBy(OperationOf))
        {
            var (verb, person, argument) = group.Key;
            var asked = run.On(id, verb).Where(operation => operation.Person == person && (argument is null || operation.Argument == argument)).ToList();
            if (asked.Count == 0)
                yield return $"{id}: {person} never asked for the {group.First().Type} of version {group.First().Version}";
            // Requests with the same key have one effect. Without a key, each repetition of a comment may have its own effect.
            var effects = asked.Count(operation => operation.Key is null) + asked.Where(operation => operation.Key is not null).Select(operation => operation.Key).Distinct().Count();
            if (asked.Count > 0 && group.Count() > effects)
                yield return $"{id}: {person} has {group.Count()} times the {group.First().Type} that was asked for {effects} times";
        }
    }

    /// <summary>
    /// Operations on other objects also use and end an allowance, such as a create or a policy change. Two operations can cause a start,
    /// so <see cref="StartCheck"/> finds its origin.
    /// </summary>
    private static bool IsRequestedDirectly(ReplayedEvent replayedEvent) => replayedEvent.Type switch
    {
        "allowance-used" or "started" => false,
        "allowance-ended" => replayedEvent.Text("reason") == "person",
        _ => replayedEvent.Actor is not null,
    };

    private static (Verb Verb, string Person, string? Argument) OperationOf(ReplayedEvent replayedEvent) => replayedEvent.Type switch
    {
        "vote-cast" when replayedEvent.Event.Member("allowance") is { } grant =>
            (Verb.Approve, replayedEvent.Actor!, grant.GetProperty("uses").GetRawText()),
        "vote-cast" => (replayedEvent.Text("verdict") == "approve" ? Verb.Approve : Verb.Reject, replayedEvent.Actor!, null),
        "vote-retracted" => (Verb.Retract, replayedEvent.Actor!, null),
        "delegated" => (Verb.Delegate, replayedEvent.Actor!, replayedEvent.Text("to")),
        "delegation-revoked" => (Verb.RevokeDelegation, replayedEvent.Actor!, null),
        "commented" => (Verb.Comment, replayedEvent.Actor!, replayedEvent.Text("text")),
        "decided" => (replayedEvent.Text("cause") == "override" ? Verb.Override : Verb.Cancel, replayedEvent.Actor!, null),
        "allowance-ended" => (Verb.EndAllowance, replayedEvent.Actor!, null),
        "redeemed" => (Verb.Redeem, replayedEvent.Actor!, replayedEvent.Redemption("audience")),
        "exempted" => (Verb.Exempt, replayedEvent.Actor!, null),
        "run-released" => (Verb.ReleaseRun, replayedEvent.Actor!, replayedEvent.Text("running")),
        "revoked" => (Verb.RevokeApproval, replayedEvent.Actor!, null),
        "result-reported" => (Verb.ReportResult, replayedEvent.Actor!, replayedEvent.Text("message")),
        _ => (Verb.Read, replayedEvent.Actor!, null),
    };
}
