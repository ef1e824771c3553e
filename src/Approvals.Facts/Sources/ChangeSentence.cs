using Approvals.Common.Checkouts;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Domain.Sources;
using Approvals.Domain.Starting;
using Approvals.Facts.Notices;

namespace Approvals.Facts.Sources;

/// <summary>The sentence with which a request leads. It stays true after the request has started.</summary>
internal static class ChangeSentence
{
    public static RequestNotice? Of(Approval approval, RequestChange change)
    {
        var sentence = AboutCommits(approval, change);
        if (sentence is null || approval.Request.UncommittedCount() is not (> 0 and var uncommitted))
            return sentence;
        // A command's context lists these files itself, so they are repeated only beside the word "unchanged".
        if (approval.Request.Source?.UncommittedCount is null && change.Comparison?.Relation != CommitRelation.Same)
            return sentence;
        return sentence with { Detail = $"{sentence.Detail} The checkout has {Quantity.Of(uncommitted, "uncommitted file")}." };
    }

    private static RequestNotice? AboutCommits(Approval approval, RequestChange change)
    {
        if (change.Baseline is not { } baseline)
            return null;
        if (baseline.Live is not { } live)
            return WithoutLiveRun(approval.Request, baseline);

        if (live.Commit is null)
            return Sentence("The changes are unknown, because the live run named no commit or was erased");
        var (verb, ending) = change.Comparison is { } comparison ? Describe(approval, comparison) : DescribeUnknown(approval, change, live);
        var start = $"{verb} {CheckoutReport.Short(live.Commit)}";
        if (!live.HasNoResult)
            return Sentence($"{start}, which went live") with { At = live.At, Detail = ending };
        var doubt = $" Commit {CheckoutReport.Short(live.Commit)} may not be deployed.";
        return Sentence($"{start}, whose run started") with { At = live.At, Detail = $" and reported no result{ending}{doubt}" };
    }

    private static RequestNotice WithoutLiveRun(ApprovalRequest request, Baseline baseline)
    {
        var hasRuns = baseline.Others.Any(other => other.State is not (RunState.Waiting or RunState.Following));
        if (request.Deployment is null)
        {
            return hasRuns
                ? Sentence("No recent run in this concurrency group has succeeded")
                : Sentence("This concurrency group has no earlier run");
        }

        var place = SourceText.ServiceOf(request);
        return Sentence(hasRuns ? $"No recent deployment of {place} has succeeded" : $"No earlier deployment of {place} is recorded");
    }

    private static RequestNotice Sentence(string statement) => new(statement) { IsWarning = false };

    /// <returns>The words before the live commit, and those after its time.</returns>
    private static (string Verb, string Ending) Describe(Approval approval, CommitComparison comparison)
    {
        var (added, removed) = (comparison.Added, comparison.Removed);
        if (comparison.Relation == CommitRelation.Same)
            return ("The committed files are unchanged from", ".");
        var end = "." + CommitCounts.AboutPaths(comparison);
        if (removed.Count > 0)
            return ($"Does not contain {CommitCounts.Of(removed)} of", added.Count > 0 ? $", and adds {CommitCounts.Of(added)}{end}" : end);
        if (added.Count > 0)
            return ($"Adds {CommitCounts.Of(added)} to", end);
        return ("The files differ from", ". No ordinary commit accounts for that, so check the merge commits.");
    }

    private static (string Verb, string Ending) DescribeUnknown(Approval approval, RequestChange change, BaselineRun live)
    {
        var proven = change.ProvenCommits().Count;
        var age = live.CommittedAt - SourceOrder.CommitTimeOf(approval);
        List<string> sentences = [", are unknown."];
        if (proven > 0)
            sentences.Add($"The request adds {Quantity.Of(proven, "first-parent commit")}, and merges can add more.");
        else if (age > TimeSpan.Zero)
            sentences.Add($"This commit is {DurationOf(age.Value)} older than the live one.");
        sentences.Add(approval.Request.Source!.Comparisons is null
            ? "The requester sent no comparison, which needs a clone with the full history (git fetch --unshallow) "
                + "and a client of version 0.8.0 or later."
            : "The requester did not compare with that commit. Fetch it, and ask again.");
        return ("The changes from", string.Join(' ', sentences));
    }

    private static string DurationOf(TimeSpan span) => span switch
    {
        { TotalDays: >= 2 } => Quantity.Of((int)span.TotalDays, "day"),
        { TotalHours: >= 2 } => Quantity.Of((int)span.TotalHours, "hour"),
        { TotalMinutes: >= 1 } => Quantity.Of((int)span.TotalMinutes, "minute"),
        _ => "less than a minute",
    };
}
