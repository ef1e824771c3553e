using Approvals.Domain.Requests;
using Approvals.Domain.Sources;

namespace Approvals.Domain.Starting;

/// <summary>
/// The only answer to "what does this request add and take away?". Git has computed the differences in the client. This class chooses
/// the one to show, and says whether the request goes back.
/// </summary>
public sealed class RequestChange
{
    private readonly Approval approval;

    private RequestChange(Approval approval, Baseline? baseline)
    {
        this.approval = approval;
        Baseline = baseline;
    }

    /// <summary>Null if the request has no source or no group, or if the group's runs were not read.</summary>
    public Baseline? Baseline { get; }

    /// <summary>The comparison with the live run; null if it is unknown.</summary>
    public CommitComparison? Comparison => Baseline?.Live is { } live ? ComparisonWith(live) : null;

    /// <summary>The runs and requests from which the request goes back. Empty for a rollback, and for the live commit.</summary>
    public IReadOnlyList<BaselineRun> GoesBackFrom
    {
        get
        {
            if (Baseline is null || approval.Request.IsRollback || Baseline.Live?.Commit == approval.Request.Source?.Head.Id)
                return [];
            return [.. Baseline.Others.Prepend(Baseline.Live).OfType<BaselineRun>().Where(run => run.IsAhead)];
        }
    }

    /// <summary>Null if nothing shows that the request removes code.</summary>
    public ChangeMark? Mark
    {
        get
        {
            if (approval.Request.IsRollback)
                return ChangeMark.Rollback;
            if (GoesBackFrom.Count > 0)
                return ChangeMark.GoesBack;
            return Comparison?.Removed.Count > 0 ? ChangeMark.LacksLiveCommits : null;
        }
    }

    /// <summary>The newer build that keeps this one from starting, because an old build never replaces a newer one automatically.</summary>
    public BaselineRun? NewerBuild => NeedsToBeNewest(approval) ? GoesBackFrom.FirstOrDefault(run => !run.IsOnOtherRef) : null;

    /// <summary>True if Git cannot rule out that the request goes back, because a restore may have lost a newer run.</summary>
    /// <remarks>A commit that was made afterward is no ancestor of a lost run's commit.</remarks>
    public bool MayPrecedeLostRun => !approval.Request.IsRollback
        && Baseline is not null
        && SourceOrder.CommitTimeOf(approval) <= Baseline.Others.Append(Baseline.Live).Max(run => run?.LostUntil);

    /// <summary>True if only a person's approval could start the request, because it <see cref="MayPrecedeLostRun"/>.</summary>
    public bool IsStoppedByRestore => NeedsToBeNewest(approval) && MayPrecedeLostRun;

    /// <summary>Uses the baseline that the request's start has recorded, or else the one that was read with its group.</summary>
    public static RequestChange Of(Approval approval) => Of(approval, (approval as Approval.Decided)?.Baseline ?? approval.Group?.Baseline);

    internal static RequestChange Of(Approval approval, Baseline? baseline) =>
        new(approval, approval.Request.Source is null ? null : baseline);

    /// <summary>True for an approval that has not started, and that neither votes nor an override gave.</summary>
    internal static bool NeedsToBeNewest(Approval approval) =>
        approval is Approval.Decided { Decision.Cause: not (Cause.Votes or Cause.Override) } && Baseline.IsNeededToStart(approval);

    /// <returns>Null if the other commit is unknown, or if the requester did not compare with it.</returns>
    public CommitComparison? ComparisonWith(BaselineRun run) =>
        run.Commit is null ? null : approval.Request.Source?.ComparisonWith(run.Commit);

    /// <summary>The first-parent commits that follow the live commit. Empty unless the source lists that commit.</summary>
    public IReadOnlyList<SourceCommit> ProvenCommits()
    {
        var listed = approval.Request.Source?.Commits ?? [];
        var following = listed.TakeWhile(commit => commit.Id != Baseline?.Live?.Commit).ToList();
        return following.Count < listed.Count ? following : [];
    }
}
