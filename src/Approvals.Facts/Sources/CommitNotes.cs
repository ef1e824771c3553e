using Approvals.Common.Checkouts;
using Approvals.Facts.Notices;

namespace Approvals.Facts.Sources;

/// <summary>The commits since the last run, for a message or card.</summary>
public static class CommitNotes
{
    public static IEnumerable<RequestNotice> Of(ShippedChanges changes)
    {
        if (!changes.HasLastRun || changes.Summary is not { } summary)
            yield break;
        yield return Note("Changes", summary);
        foreach (var commit in changes.Commits)
            yield return Note($"Commit {CheckoutReport.Short(commit.Id)}", SourceText.SubjectOf(commit) ?? "No subject was sent.");
    }

    private static RequestNotice Note(string label, string text) => new(text) { Label = label, Detail = "", IsWarning = false };
}
