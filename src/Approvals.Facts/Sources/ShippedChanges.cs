using Approvals.Common.Checkouts;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Domain.Sources;
using Approvals.Domain.Starting;
using Approvals.Facts.Notices;

namespace Approvals.Facts.Sources;

/// <summary>Puts a <see cref="RequestChange"/> into words and lists. Pages, messages and the API only lay them out.</summary>
/// <param name="approval">A request with a source. Its baseline must be recorded, or have been read with its group.</param>
public sealed class ShippedChanges(Approval approval)
{
    private readonly RequestChange change = RequestChange.Of(approval);

    public Source Source => approval.Request.Source!;

    /// <inheritdoc cref="SourceText.ServiceOf"/>
    public string? Service => SourceText.ServiceOf(approval.Request);

    public ChangeMark? Mark => change.Mark;

    /// <summary>True if a newer build, which a restore may have lost, keeps the request from starting.</summary>
    public bool IsOldBuild => change.NewerBuild is not null || change.IsStoppedByRestore;

    /// <summary>The sentence that compares the request with the live run; null if the request is compared with nothing.</summary>
    public RequestNotice? Summary => ChangeSentence.Of(approval, change);

    /// <summary>The commits that the request adds. Without a comparison, these are the first-parent commits that are proven.</summary>
    public ComparisonSide Added => change.Comparison?.Added ?? new ComparisonSide(change.ProvenCommits().Count, change.ProvenCommits());

    /// <summary>The live commits that the request does not contain.</summary>
    public ComparisonSide Removed => change.Comparison?.Removed ?? ComparisonSide.Empty;

    /// <summary>False if the request's own commit is not among the added ones, as for a merge or a rollback.</summary>
    public bool ListsOwnCommit => Added.Commits.Any(commit => commit.Id == Source.Head.Id);

    /// <summary>The platform's comparison with the live run. If the request is behind that run, it shows what goes away.</summary>
    public Uri? CompareLink
    {
        get
        {
            if (change.Baseline?.Live is not { Commit: { } commit } live || change.Comparison?.Relation == CommitRelation.Same)
                return null;
            var (older, newer) = live.IsAhead ? (Source.Head.Id, commit) : (commit, Source.Head.Id);
            return ComparisonLink.Of(approval.Request, older, newer);
        }
    }

    /// <summary>Empty unless the request has a <see cref="Mark"/>, or a restore keeps that from being known.</summary>
    public IReadOnlyList<RequestNotice> Warnings => change.NewerBuild is { } newer
        ? [AboutOldBuild(newer)]
        : [.. new[] { AboutLiveRun(), AboutOthers(), AboutLostRuns() }.OfType<RequestNotice>()];

    /// <summary>The other runs and requests of the group. A note is a warning if the request lacks their commits.</summary>
    public IReadOnlyList<RequestNotice> Notes => OtherRunNotes.Of(change);

    /// <summary>True if the group has nothing to compare with.</summary>
    internal bool IsFirstRun => change.Baseline is { Live: null, Others: [] };

    /// <summary>True if the context has the hash of the request's own commit, which a message then shows among the values.</summary>
    internal bool IsCommitInContext => approval.Request.Context.Parse().GetRawText().Contains(Source.Head.Id, StringComparison.Ordinal);

    /// <summary>Everything that approvers are warned of. A rollback needs no source.</summary>
    public static IReadOnlyList<RequestNotice> NoticesOf(Approval approval)
    {
        var changes = new ShippedChanges(approval);
        return [.. changes.Warnings, .. changes.Notes.Where(note => note.IsWarning)];
    }

    private RequestNotice? AboutLiveRun()
    {
        var live = change.Baseline?.Live;
        var lacking = CommitCounts.Of(Removed, "live commit");
        var detail = Removed.Count > 0 ? $". It does not contain {lacking}." : ".";
        if (Mark == ChangeMark.Rollback)
        {
            var isUncounted = change.Comparison is null && live?.IsAhead == true;
            if (isUncounted)
                detail = ". It is behind the live commit.";
            if (change.Comparison?.Added is { Count: > 0 } added)
                detail += $" It also adds {CommitCounts.Of(added)}.";
            return new RequestNotice("This request is a rollback") { Detail = detail };
        }

        if (live is not null && change.GoesBackFrom.Contains(live))
            return GoesBackFrom(live, ClauseOf(live)) with { Detail = detail };
        return Removed.Count > 0 ? new RequestNotice($"This request does not contain {lacking}") : null;
    }

    /// <summary>Only the first one is named, because <see cref="Notes"/> lists them all.</summary>
    private RequestNotice? AboutOthers()
    {
        if (change.GoesBackFrom is not [{ State: not RunState.Live } other, ..])
            return null;
        return GoesBackFrom(other, other.State == RunState.Waiting ? ", which was requested earlier" : ", which may be partly deployed");
    }

    private RequestNotice? AboutLostRuns()
    {
        if (!change.MayPrecedeLostRun)
            return null;
        var consequence = change.IsStoppedByRestore ? " It can't start, because no person approved it." : "";
        return new RequestNotice("A restore may have lost the record of a newer deployment")
        {
            Detail = $", which this request would undo.{consequence}",
        };
    }

    /// <summary>A decided request that never ran was not deployed over any commit.</summary>
    private string ClauseOf(BaselineRun live) => approval switch
    {
        Approval.Pending => live.HasNoResult ? ", which may be live" : ", which is live",
        Approval.Decided { IsUnused: false } when !live.HasNoResult => ", the live commit before it",
        _ => "",
    };

    private static RequestNotice AboutOldBuild(BaselineRun newer)
    {
        var notice = GoesBackFrom(newer, " and can't start, because no person approved it");
        return notice with { Detail = ". To deploy this commit, ask again with --rollback." };
    }

    private static RequestNotice GoesBackFrom(BaselineRun run, string clause) =>
        new($"This request goes back from commit {CheckoutReport.Short(run.Commit!)}{clause}");
}
