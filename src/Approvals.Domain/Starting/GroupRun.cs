using Approvals.Domain.Reporting;

namespace Approvals.Domain.Starting;

/// <summary>A started request of a concurrency group.</summary>
/// <param name="At">The time of the result, or else of the start.</param>
/// <param name="Approval">Null if a restore has lost the request.</param>
public sealed record GroupRun(GroupStart Place, RunState State, DateTimeOffset At, Approval.Decided? Approval)
{
    /// <summary>Null if the request named no commit, or if it was lost and is no deployment.</summary>
    public string? Commit => Approval?.Request.Commit ?? Place.Commit;

    /// <summary>A restore has lost this run, or may have lost later ones, that were requested until this time; otherwise null.</summary>
    public DateTimeOffset? LostUntil => Approval is null ? Place.CreatedAt : Approval.RestoredAt;

    /// <summary>When the rollback that removed this run's commit was requested; null if none has started.</summary>
    /// <remarks>Only the runs in <see cref="CommitRuns"/> have it.</remarks>
    public DateTimeOffset? RolledBackAt { get; init; }

    /// <summary>True if any request of the run had local edits. A later one may cover only the jobs that were left.</summary>
    public bool HasLocalEdits { get; private init; }

    /// <summary>The most uncommitted files that a request of the run reports; null if none says.</summary>
    public int? UncommittedCount { get; private init; }

    /// <summary>Each run once, with its newest request.</summary>
    /// <param name="started">Started requests, newest first, each with its <see cref="Domain.Approval.Group"/>.</param>
    public static IReadOnlyList<GroupRun> DistinctOf(IReadOnlyList<Approval.Decided> started)
    {
        var groups = started.ToLookup(approval => approval.Group!.Key, StringComparer.Ordinal);
        var newest = started.DistinctBy(approval => (approval.Group!.Key, RunKey.Of(approval)));
        return [.. newest.Select(approval => Of(approval, approval.Group!, groups[approval.Group!.Key]))];
    }

    /// <param name="started">The group's started requests. A run that has started several of them has failed if one has.</param>
    internal static GroupRun Of(Approval.Decided approval, StartGroup group, IEnumerable<Approval.Decided> started)
    {
        var requests = started.Where(other => RunKey.Of(other) == RunKey.Of(approval)).ToList();
        var state = approval switch
        {
            _ when requests.Exists(other => other.HasFailed) => RunState.Failed,
            { Result.Outcome: ResultOutcome.Succeeded } => RunState.Live,
            _ when IsHeldBy(group, approval.Id) => RunState.Running,
            { LatestAttempt.AwaitsResult: true } => RunState.Released,
            { Result: not null } => RunState.Failed,
            _ => RunState.Live,
        };
        var redeemedAt = approval.Redemptions is [var first, ..] ? first.IssuedAt : approval.Decision.At;
        var at = approval.CurrentResult?.At ?? approval.StartedAt ?? redeemedAt;
        return new GroupRun(GroupStart.Of(approval, run: ""), state, at, approval with { Group = group })
        {
            HasLocalEdits = requests.Exists(other => other.Request.HasLocalEdits),
            UncommittedCount = requests.Max(other => other.Request.UncommittedCount()),
        };
    }

    /// <summary>Nothing shows that a lost run has failed, so no older run may be called live.</summary>
    internal static GroupRun OfLost(GroupStart start, StartGroup group) =>
        new(start, IsHeldBy(group, start.Id) ? RunState.Running : RunState.Live, start.CreatedAt, Approval: null);

    private static bool IsHeldBy(StartGroup group, Guid id) => group.Running.Any(running => running.Id == id);
}
