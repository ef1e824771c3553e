using Approvals.Common.Checkouts;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Domain.Sources;

namespace Approvals.Domain.Starting;

/// <summary>A deployment that is marked as a rollback must go back. Anything else is a slip, which is likely during an incident.</summary>
public static class RollbackRules
{
    /// <summary>A rollback in a group without runs would not wait for the bad build, which runs in another instance.</summary>
    /// <param name="started">The groups of the service in this environment that have had a run.</param>
    /// <returns>Why the rollback is refused; null if it is not.</returns>
    public static string? ObjectionWithoutRuns(Deployment deployment, IReadOnlyList<Deployment> started)
    {
        var others = started.Where(group => group.Instance != deployment.Instance).Select(group => group.Describe()).ToList();
        if (others.Count == 0)
            return null;
        return $"Nothing has run as {deployment.Describe()}, only as {string.Join(", ", others)}. "
            + "Use the same --concurrency as the deployment that you roll back.";
    }

    /// <param name="request">A deployment that is marked as a rollback.</param>
    /// <param name="runs">The runs of its group.</param>
    /// <param name="history">The runs of its commit.</param>
    /// <returns>Why the rollback is refused; null if it is not.</returns>
    public static string? ObjectionTo(ApprovalRequest request, GroupRuns runs, CommitRuns history)
    {
        // After a restore, only a rollback can deploy an older commit automatically.
        var isLiveUnknown = runs.Later.Append(runs.Live).Any(run => run?.LostUntil is not null);
        if (isLiveUnknown || request.Deployment is not { Commit: { } commit } deployment)
            return null;
        var name = $"Commit {CheckoutReport.Short(commit)}";
        var remedy = RemedyFor(LastGoodCommitOf(runs), commit);
        if (RepeatsLiveRun(commit, runs))
            return $"{name} is already live as {deployment.Describe()}. {remedy} If your versions are not commits, leave out --rollback.";

        // People see the commits that a rollback adds, and can approve it in an emergency.
        if (AutomaticDecision.Of(request)?.Outcome != Outcome.Approved)
            return null;
        if (history.WasRolledBackAs(deployment))
            return $"{name} has itself been rolled back as {deployment.Describe()}. {remedy}";
        if (history.HasSucceededAs(deployment) || (AcceptsUntriedCommit(runs) && IsBehindAny(request, runs)))
            return null;
        return $"{name} has never succeeded as {deployment.Describe()}, so a person must approve a rollback to it. {remedy}";
    }

    /// <summary>Where people approve, an ancestor can contain what they rejected, so it is only the last resort.</summary>
    private static bool AcceptsUntriedCommit(GroupRuns runs)
    {
        if (runs.Live?.Approval is not { } live)
            return true;
        if (live.Request.IsRollback)
            return false;
        return live.Decision.Cause is not (Cause.Votes or Cause.Override) || LastGoodCommitOf(runs) is null;
    }

    /// <summary>A rollback can be repeated, and the live commit can replace a later run that has failed or is running.</summary>
    private static bool RepeatsLiveRun(string commit, GroupRuns runs) =>
        runs.Later.Count == 0 && runs.Live?.Commit == commit && !runs.Live.Approval!.Request.IsRollback;

    /// <summary>Includes every request from which an automatic approval may go back only as a rollback.</summary>
    private static bool IsBehindAny(ApprovalRequest request, GroupRuns runs) => runs.Later.Prepend(runs.Live)
        .Select(run => (Approval?)run?.Approval)
        .Concat(runs.Waiting)
        .Any(other => other is not null && SourceOrder.IsBehind(request, other.Request));

    /// <summary>The commit that preceded a live rollback is the bad one.</summary>
    private static string? LastGoodCommitOf(GroupRuns runs)
    {
        var live = runs.Live?.Approval;
        return runs.Later.Count > 0 || live?.Request.IsRollback == true ? runs.Live?.Commit : live?.Baseline?.Live?.Commit;
    }

    private static string RemedyFor(string? earlier, string commit)
    {
        var example = earlier is null || earlier == commit ? "" : $", such as {CheckoutReport.Short(earlier)}";
        return $"Check out a commit that has worked{example}, or name it with --revision.";
    }
}
