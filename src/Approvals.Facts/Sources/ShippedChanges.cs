using Approvals.Common.Checkouts;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Domain.Sources;
using Approvals.Facts.Notices;

namespace Approvals.Facts.Sources;

/// <summary>
/// Says what a request ships, and whether it goes back. The reader may not be allowed to see the other requests, so only the ID and time
/// of their commits appear.
/// </summary>
/// <param name="approval">A request with a source.</param>
/// <param name="lastRun">Null if the request is in no group, or a newer one has started.</param>
/// <param name="earlier">The earlier requests of the group that can still start.</param>
public sealed class ShippedChanges(Approval approval, LastRun? lastRun, IReadOnlyList<Approval> earlier)
{
    private readonly SourceComparison comparison = SourceComparison.Of(approval, lastRun?.Approval);

    public Source Source => approval.Request.Source!;

    /// <inheritdoc cref="SourceText.ServiceOf"/>
    public string? Service => SourceText.ServiceOf(approval.Request);

    /// <summary>The request's own commit, followed by the others since the last run.</summary>
    public IReadOnlyList<SourceCommit> Commits => comparison.Added.Count > 0 ? comparison.Added : [Source.Head];

    /// <summary>How <see cref="Commits"/> relates to the last run. Null if that is not known any more, or if a warning says it.</summary>
    public string? Summary
    {
        get
        {
            if (lastRun is null || (comparison.IsBehind && approval is Approval.Pending))
                return null;
            return lastRun.Exists ? Relation + Failure : "This concurrency group has no earlier run.";
        }
    }

    public bool HasLastRun => lastRun?.Exists == true;

    /// <summary>The platform's comparison with the last run. If the request goes back, it shows what is undone.</summary>
    public Uri? CompareLink => comparison.Order switch
    {
        CommitOrder.Ahead => ComparisonLink.Of(approval.Request, LastCommit!, Source.Head),
        CommitOrder.Behind => ComparisonLink.Of(approval.Request, Source.Head, LastCommit!),
        _ => null,
    };

    /// <summary>Empty unless the request goes back.</summary>
    public IReadOnlyList<RequestNotice> Warnings
    {
        get
        {
            List<RequestNotice> warnings = [];
            if (comparison.IsBehind)
                warnings.Add(GoesBackFrom(lastRun!.Approval!, " and ran last." + Undone + Failure));
            var waiting = earlier.Where(other => SourceComparison.Of(approval, other).IsBehind)
                .Where(other => warnings.Count == 0 || other.Request.Source!.Head.Id != LastCommit!.Id)
                .MaxBy(other => SourceComparison.TimeOf(other.Request.Source!.Head, other));
            if (waiting is not null)
                warnings.Add(GoesBackFrom(waiting, ". Its request can still start. If this one starts first, that request is superseded."));
            return warnings;
        }
    }

    /// <summary>The warnings for approvers. A newer commit on another branch does not go back, but can undo the last run.</summary>
    public IReadOnlyList<RequestNotice> Notices
    {
        get
        {
            if (comparison.IsBehind || comparison.Missing == 0)
                return Warnings;
            var statement = $"The last run's commit {CheckoutReport.Short(LastCommit!.Id)} is not on this branch";
            var detail = $". Unless it was merged, this request leaves out {Quantity.Of(comparison.Missing, "commit")} of that run.";
            return [new RequestNotice(statement) { Detail = detail }, .. Warnings];
        }
    }

    private SourceCommit? LastCommit => lastRun?.Approval?.Request.Source?.Head;

    private string Relation
    {
        get
        {
            var last = LastCommit is null ? "the last run" : $"the last run ({CheckoutReport.Short(LastCommit.Id)})";
            var count = Quantity.Of(Commits.Count, "commit");
            return comparison switch
            {
                { Order: CommitOrder.Same } => "The last run had the same commit.",
                { Order: CommitOrder.Behind } => $"This commit is older than that of {last}.",
                { Order: CommitOrder.Ahead, IsByAncestry: true } => $"{count} since {last}.",
                { Order: CommitOrder.Ahead, Missing: > 0 } => $"{count} since this branch diverged from that of {last}.",
                { Order: CommitOrder.Ahead } => $"The list may be incomplete, because the reported history does not include {last}.",
                _ => $"It is unknown whether this commit is newer or older than that of {last}.",
            };
        }
    }

    private string Undone => comparison.Missing == 0 ? "" : $" It leaves out {Quantity.Of(comparison.Missing, "commit")} of that run.";

    private string Failure
    {
        get
        {
            if (lastRun?.Approval is not Approval.Decided { CurrentResult.Outcome: ResultOutcome.Failed })
                return "";
            return comparison.Order == CommitOrder.Ahead ? " That run failed, so its changes may ship now too." : " That run failed.";
        }
    }

    private static RequestNotice GoesBackFrom(Approval other, string detail)
    {
        var commit = other.Request.Source!.Head;
        return new RequestNotice($"This request goes back from commit {CheckoutReport.Short(commit.Id)}, which was committed")
        {
            At = SourceComparison.TimeOf(commit, other),
            Detail = detail,
        };
    }
}
