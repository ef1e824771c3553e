namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>
/// No allowance exceeds its uses or is used after its end, and it covers only matching requests. A use without a covered request is
/// valid, because a node can die between the two commits.
/// </summary>
internal static class AllowanceCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run)
    {
        var covered = run.Replays.Where(entry => entry.Value.CoveredBy is not null).ToList();
        var coveredBy = covered.ToLookup(entry => entry.Value.CoveredBy!.Value);
        return run.Replays.SelectMany(entry => OfGranting(entry.Key, entry.Value, coveredBy[entry.Key].Count()))
            .Concat(covered.SelectMany(entry => OfCovered(entry.Key, entry.Value, run)));
    }

    private static IEnumerable<string> OfGranting(Guid id, ApprovalReplay replay, int covered)
    {
        var uses = replay.EventsOf("allowance-used").ToList();
        var granted = replay.States[^1].Allowance?.Uses ?? 0;
        if (uses.Count > granted || covered > granted)
            yield return $"{id}: an allowance of {granted} uses was used {uses.Count} times and covers {covered} requests";
        foreach (var use in uses)
        {
            if (replay.At(use.Version - 1) is { Allowance: { } allowance } before
                && (allowance.IsEnded || before.IsRevoked || allowance.Until <= use.At))
                yield return $"{id}: the allowance was used at version {use.Version}, after its end";
        }
    }

    private static IEnumerable<string> OfCovered(Guid id, ApprovalReplay replay, CheckedRun run)
    {
        var grantingId = replay.CoveredBy!.Value;
        if (!run.Replays.TryGetValue(grantingId, out var granting)
            || !granting.EventsOf("allowance-used").Any(use => use.Event.GetProperty("by").GetGuid() == id))
            yield return $"{id}: covered by the allowance of {grantingId}, which counted no use for it";
        else if (Difference(granting, replay, run) is { } difference)
            yield return $"{id}: covered by the allowance of {grantingId}, although it has {difference}";
    }

    private static string? Difference(ApprovalReplay granting, ApprovalReplay covered, CheckedRun run)
    {
        if (covered.Requester != granting.Requester)
            return "another requester";
        if (covered.Policy is null || covered.Policy != granting.Policy)
            return "another policy version";
        if (covered.StageNames.Except(granting.StageNames).Any())
            return "an additional stage";
        var offer = run.Policies.GetValueOrDefault(covered.Policy)?.Document.Member("allowance");
        if (offer is null)
            return "a policy that offers no allowance";
        return offer.Value.Entries("sameAs").Select(pointer => pointer.GetString()!)
            .Where(pointer => covered.ValueAt(pointer)?.GetRawText() != granting.ValueAt(pointer)?.GetRawText())
            .Select(pointer => $"another value at {pointer}")
            .FirstOrDefault();
    }
}
