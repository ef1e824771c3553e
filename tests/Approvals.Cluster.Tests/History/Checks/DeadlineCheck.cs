using Approvals.Application.Cluster;

namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>No timer fires early, is missed, or is later than <see cref="LatenessRules"/> allows.</summary>
internal static class DeadlineCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run) =>
        run.Replays.SelectMany(entry => Of(entry.Key, entry.Value, run).Concat(Seen(entry.Key, entry.Value, run))).Concat(Timers(run).SelectMany(timer => Of(timer, run)));

    /// <summary>Every timer that fired during the run.</summary>
    public static IEnumerable<JudgedTimer> Timers(CheckedRun run)
    {
        foreach (var (id, replay) in run.Replays)
        {
            for (var i = 1; i < replay.Events.Count; i++)
            {
                if (Due(replay, replay.States[i - 1], replay.Events[i]) is { } due)
                    yield return new JudgedTimer(id, replay.Events[i], due, run.Lateness.BoundOf(id, due), IsDeadline: due == replay.States[i - 1].Deadline);
            }
        }
    }

    private static IEnumerable<string> Of(JudgedTimer timer, CheckedRun run)
    {
        var name = $"{timer.Approval}: {timer.Event.Type} at version {timer.Event.Version}";
        if (timer.Lateness < TimeSpan.Zero)
            yield return $"{name} came {-timer.Lateness.TotalMilliseconds:0} ms early";
        if (run.Lateness.IsLate(timer.Due, timer.Event.At, timer.Bound))
            yield return $"{name} came {timer.Lateness.TotalSeconds:0.0} s late (due {timer.Due:HH:mm:ss.fff}, shard {Shard.Of(timer.Approval)}, bound {timer.Bound.TotalSeconds:0} s)";
    }

    private static IEnumerable<string> Of(Guid id, ApprovalReplay replay, CheckedRun run)
    {
        var first = replay.States[0];
        if (first.Deadline != (replay.TimeoutMs is { } timeout ? first.At.AddMilliseconds(timeout) : null))
            yield return $"{id}: the deadline {first.Deadline:O} is not what was asked for";
        for (var i = 1; i < replay.Events.Count; i++)
        {
            if (replay.Events[i].At < replay.States[i - 1].At)
                yield return $"{id}: version {replay.Events[i].Version} happened before the version before it";
        }

        var last = replay.States[^1];
        if (last.Status == "pending" && last.Deadline is { } ahead && run.Lateness.IsLate(ahead, run.Content.ReadAt, run.Lateness.BoundOf(id, ahead)))
            yield return $"{id}: still pending {(run.Content.ReadAt - ahead).TotalSeconds:0.0} s after its deadline";
        if (last.AllowanceDeadline is { } until && run.Lateness.IsLate(until, run.Content.ReadAt, run.Lateness.BoundOf(id, until)))
            yield return $"{id}: the allowance is still active {(run.Content.ReadAt - until).TotalSeconds:0.0} s after its end";
    }

    /// <summary>Checks timeouts against the clocks of the clients, because the journal cannot prove its own times.</summary>
    private static IEnumerable<string> Seen(Guid id, ApprovalReplay replay, CheckedRun run)
    {
        if (replay.Decided is not { IsTimeout: true } || replay.At(replay.Decided.Version - 1)!.Deadline is not { } deadline)
            yield break;
        foreach (var operation in run.On(id))
        {
            if (operation is { Seen: not (null or "pending"), Completed: { } at } && at < LatenessRules.Microseconds(deadline))
                yield return $"{id}: {operation} saw the timeout {(LatenessRules.Microseconds(deadline) - at) / 1000} ms before the deadline";
        }
    }

    private static DateTimeOffset? Due(ApprovalReplay replay, ReplayedState before, ReplayedEvent replayedEvent) => replayedEvent.Type switch
    {
        _ when replayedEvent.IsTimeout => before.Deadline,
        "escalated" when replayedEvent.Text("trigger") == "timeout" => before.Deadline,
        "escalated" when replayedEvent.Text("trigger") == "schedule" =>
            replay.States[0].At.AddMilliseconds(replay.Escalation[replayedEvent.Event.GetProperty("level").GetInt32() - 1].GetProperty("afterMs").GetInt64()),
        "allowance-ended" when replayedEvent.Text("reason") == "time" => before.AllowanceDeadline,
        _ => null,
    };
}
