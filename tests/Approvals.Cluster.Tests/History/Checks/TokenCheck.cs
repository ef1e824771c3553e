namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>No token is issued after a revocation. Every token is in the journal, and each audience gets at most one.</summary>
internal static class TokenCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run) =>
        run.Replays.SelectMany(entry => OfJournal(entry.Key, entry.Value).Concat(OfResponses(entry.Key, entry.Value, run)));

    private static IEnumerable<string> OfJournal(Guid id, ApprovalReplay replay)
    {
        var redemptions = replay.EventsOf("redeemed").ToList();
        foreach (var late in redemptions.Where(redeemed => replay.At(redeemed.Version - 1) is { IsRevoked: true }))
            yield return $"{id}: redeemed at version {late.Version}, after the revocation";
        foreach (var audience in redemptions.GroupBy(redeemed => redeemed.Redemption("audience")).Where(group => group.Count() > 1))
            yield return $"{id}: redeemed {audience.Count()} times for {audience.Key}";
    }

    /// <summary>A repeated redeem adds no event, so only the responses show that an earlier token was handed out again.</summary>
    private static IEnumerable<string> OfResponses(Guid id, ApprovalReplay replay, CheckedRun run)
    {
        foreach (var redeem in run.On(id, Verb.Redeem).Where(operation => operation.End == End.Ok))
        {
            if (run.On(id, Verb.RevokeApproval).FirstOrDefault(revoke => revoke.WasAcknowledgedBefore(redeem.Invoked)) is { } revocation)
                yield return $"{id}: {redeem} received a token after {revocation} had been acknowledged";
            if (!replay.EventsOf("redeemed").Any(redeemed => IsRecordOf(redeemed, redeem)))
                yield return $"{id}: {redeem} received a token that is not in the journal";
        }
    }

    private static bool IsRecordOf(ReplayedEvent redeemed, Operation redeem) =>
        redeemed.Redemption("tokenId") == redeem.TokenId && redeemed.Redemption("audience") == redeem.Argument;
}
