namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>
/// Every acknowledged policy version is stored, and every request was admitted under a version that was current during its call. The check
/// uses only the clients' clock: a version is current at the earliest when it is sent, and at the latest until a newer one is acknowledged.
/// </summary>
internal static class PolicyVersionCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run)
    {
        var puts = run.History.Operations.Where(operation => operation.Verb == Verb.PutPolicy).ToList();
        var lost = puts.Where(put => put.End == End.Ok && run.Policies.GetValueOrDefault(put.Policy!)?.Label != put.Argument)
            .Select(put => $"{put} was acknowledged as {put.Policy}, which is not stored");
        return lost.Concat(run.Replays.SelectMany(entry => Of(entry.Key, entry.Value, puts, run)));
    }

    private static IEnumerable<string> Of(Guid id, ApprovalReplay replay, List<Operation> puts, CheckedRun run)
    {
        var named = replay.ValueAt("/policy")?.GetString();
        if (named != replay.Policy?.Name)
            yield return $"{id}: named the policy '{named}', and was admitted under '{replay.Policy?.Name}'";
        if (replay.Policy is not { } policy)
            yield break;
        if (!run.Policies.TryGetValue(policy, out var stored))
        {
            yield return $"{id}: admitted under {policy}, which is not stored";
            yield break;
        }

        // An attempt without a response may have created the approval, so the call begins with the first such attempt.
        var attempts = run.Creates[replay.Label!].Where(create => create.End == End.Unknown || create.Approval == id).ToList();
        if (attempts.Count == 0)
            yield break;
        var begin = attempts.Min(create => create.Invoked);
        var end = attempts.Where(create => create.End == End.Ok).Min(create => create.Completed) ?? long.MaxValue;
        if (puts.Find(put => put.WasAcknowledgedBefore(begin) && IsNewer(put.Policy!, policy)) is { } newer)
            yield return $"{id}: admitted under {policy}, although {newer.Policy} had been acknowledged before the call";
        if (!puts.Exists(put => put.Argument == stored.Label && put.Invoked < end))
            yield return $"{id}: admitted under {policy}, which nobody had sent by the end of the call";
    }

    private static bool IsNewer(PolicyVersion policy, PolicyVersion than) => policy.Name == than.Name && policy.Version > than.Version;
}
