using Approvals.Domain.Sources;

namespace Approvals.Domain.Starting;

/// <summary>The runs and requests with which one request is compared. Its first start records them.</summary>
/// <param name="Live">Null if no run is known to be live.</param>
/// <param name="Others">Later runs and requests that can still start. Those that the request is behind come first.</param>
public sealed record Baseline(BaselineRun? Live, IReadOnlyList<BaselineRun> Others)
{
    private const int MaxOthers = 6;

    /// <summary>True if the request has a source and a group, and no start has recorded its baseline.</summary>
    public static bool MustBeReadFor(Approval approval) => approval.Request.Source is not null
        && approval is not Approval.Decided { Baseline: not null }
        && GroupKey.Of(approval.Request) is not null;

    /// <summary>True if the next start would be the first one, which needs the baseline and records it.</summary>
    public static bool IsNeededToStart(Approval approval) =>
        approval is Approval.Decided { Decision.Outcome: Outcome.Approved, IsUnused: true, CollectedBy: null } && MustBeReadFor(approval);

    /// <param name="runs">The runs before the request. The waiting requests can include later ones.</param>
    public static Baseline Of(Approval approval, GroupRuns runs)
    {
        var waiting = runs.Waiting.Select(other => WaitingOf(approval, other)).OfType<BaselineRun>();
        var others = runs.Later.Select(RunOf)
            .Concat(waiting)
            .OrderByDescending(other => (other.IsAhead && !other.IsOnOtherRef, other.IsAhead, other.IsRollback))
            .DistinctBy(other => (other.State, other.Commit, other.IsRollback))
            .Take(MaxOthers);
        return new Baseline(runs.Live is { } live ? RunOf(live) : null, [.. others]);

        BaselineRun RunOf(GroupRun run) => BaselineRun.Of(approval, run);
    }

    /// <returns>Null if the other request does not concern this one.</returns>
    private static BaselineRun? WaitingOf(Approval approval, Approval other)
    {
        if (other.Id == approval.Id)
            return null;
        var isEarlier = GroupStart.Of(approval, run: "").IsNewerThan(GroupStart.Of(other, run: ""));
        var isOfInterest = isEarlier ? !IsAboutToBeCancelled(other, approval) : approval.Request.IsRollback;
        var state = isEarlier ? RunState.Waiting : RunState.Following;
        return isOfInterest ? BaselineRun.Of(approval, state, other.CreatedAt, other) : null;
    }

    /// <summary>The cancellation follows the creation of the newer request within a second.</summary>
    private static bool IsAboutToBeCancelled(Approval earlier, Approval newer) => earlier is Approval.Pending
        && earlier.Request.Policy?.Name == newer.Request.Policy?.Name
        && (earlier.Request.Requester, earlier.Request.WorkflowId) == (newer.Request.Requester, newer.Request.WorkflowId)
        && SourceOrder.MayCancel(newer.Request, earlier.Request);
}
