using static Approvals.Cluster.Tests.History.LatenessRules;

namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>
/// Nothing is approved, used or started during a hold, nothing is held without one, and every ready request is released in time.
/// <see cref="EndingCheck"/> finds a second release.
/// </summary>
internal static class HoldCheck
{
    /// <summary>Nodes only estimate the database's time. Comparisons between two operations need no such tolerance.</summary>
    private const long ClockToleranceMicroseconds = 500_000;

    public static IEnumerable<string> Breaches(CheckedRun run) =>
        run.Replays.SelectMany(entry => Of(entry.Key, entry.Value, run).Select(breach => $"{entry.Key}: {breach}"));

    /// <summary>True if a freeze can have covered the request at some time in this period.</summary>
    public static bool CanBeFrozen(ApprovalReplay replay, long from, long to, CheckedRun run) => run.FreezesOf(replay)
        .Any(freeze => freeze.Sent - ClockToleranceMicroseconds < to && from - ClockToleranceMicroseconds < freeze.LatestEnd);

    private static IEnumerable<string> Of(Guid id, ApprovalReplay replay, CheckedRun run) =>
        run.FreezesOf(replay).SelectMany(freeze => OfFreeze(id, replay, freeze, run))
            .Concat(OfStartTime(id, replay, run))
            .Concat(OfReadiness(replay, run));

    private static IEnumerable<string> OfFreeze(Guid id, ApprovalReplay replay, ObservedFreeze freeze, CheckedRun run)
    {
        if (ApprovalOf(replay) is not { } approval)
            yield break;
        var exemption = run.On(id, Verb.Exempt).FirstOrDefault(sent => sent.End != End.Fail && !sent.WasAcknowledgedBefore(freeze.Sent));
        var end = Math.Min(freeze.EarliestEnd, exemption?.Invoked ?? ObservedFreeze.Never);
        var during = run.On(id).Where(operation => freeze.Acknowledged < operation.Invoked && operation.Completed < end).ToList();

        var at = Microseconds(approval.At);
        var isRecordedDuring = freeze.Acknowledged < at - ClockToleranceMicroseconds && at + ClockToleranceMicroseconds < end;
        var firstVote = run.On(id, Verb.Approve).FirstOrDefault();
        var wasPending = during.Exists(operation => operation.Seen == "pending" || operation == firstVote);
        if (isRecordedDuring || (wasPending && during.Exists(operation => operation.Seen == "approved")))
            yield return $"approved during the freeze {freeze.Label}";

        if (during.Find(operation => operation is { Verb: Verb.Read, AllowsStart: true }) is { } read)
            yield return $"{read} allowed a start during the freeze {freeze.Label}";

        if (during.Find(use => IsUse(use) && use.End == End.Ok) is { } allowed)
            yield return $"{allowed} used the approval during the freeze {freeze.Label}";
    }

    private static IEnumerable<string> OfStartTime(Guid id, ApprovalReplay replay, CheckedRun run)
    {
        if (run.StartTimeOf(replay) is not { } start || ApprovalOf(replay) is not { } approval)
            yield break;
        if (approval.At < start || run.On(id).Any(operation => operation.Seen == "approved" && operation.Completed < Microseconds(start)))
            yield return "approved before its start time";
    }

    private static IEnumerable<string> OfReadiness(ApprovalReplay replay, CheckedRun run)
    {
        foreach (var held in replay.EventsOf("held"))
        {
            var start = run.StartTimeOf(replay) ?? held.At;
            if (start <= held.At && !CanBeFrozen(replay, Microseconds(held.At), Microseconds(held.At), run))
                yield return $"held at version {held.Version} without a hold";

            var readyUntil = replay.States.Skip(held.Version).FirstOrDefault(state => !state.IsReady)?.At ?? run.Content.ReadAt;
            var ends = run.FreezesOf(replay).Where(freeze => freeze.Sent < Microseconds(readyUntil)).Select(freeze => freeze.LatestEnd);
            var lastEnd = ends.Append(Microseconds(start)).Append(Microseconds(held.At)).Max();
            if (lastEnd == ObservedFreeze.Never)
                continue;
            var due = DateTimeOffset.UnixEpoch.AddMicroseconds(lastEnd);
            if (run.Lateness.IsReleaseLate(due, readyUntil))
                yield return $"still not released {(readyUntil - due).TotalSeconds:0.0} s after its last hold";
        }
    }

    private static ReplayedEvent? ApprovalOf(ApprovalReplay replay) =>
        replay.EventsOf("decided").FirstOrDefault(decided => decided.Text("outcome") == "approved" && decided.Text("cause") != "override");

    private static bool IsUse(Operation operation) => operation.Verb is Verb.Start or Verb.Collect or Verb.Redeem;
}
