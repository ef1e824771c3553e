using Approvals.Common.Checkouts;
using Approvals.Common.Text;
using Approvals.Domain.Requests;
using Approvals.Facts.Notices;

namespace Approvals.Facts.Sources;

/// <summary>What a request ships, for a message or card. The lists are short, so that they do not turn Approve into Review.</summary>
public static class CommitNotes
{
    private const int MostCommits = 5;

    public static IReadOnlyList<RequestNotice> Of(ShippedChanges changes)
    {
        var isNoteworthy = !changes.IsFirstRun || changes.Source.UncommittedCount > 0;
        RequestNotice[] summary = changes.Summary is { } sentence && isNoteworthy ? [sentence with { Label = "Changes" }] : [];
        var isNamed = changes.ListsOwnCommit || (summary.Length == 0 && changes.IsCommitInContext);
        RequestNotice[] own = isNamed ? [] : [Line("At commit", changes.Source.Head)];
        return
        [
            .. summary,
            .. own,
            .. List(changes.Removed, "Removes"),
            .. List(changes.Added, "Adds"),
            .. changes.Notes.Where(note => !note.IsWarning).Select(note => note with { Label = "Note" }),
        ];
    }

    /// <summary>The number of commits that a short list shows. It never ends with "1 more commit", which takes as much room.</summary>
    public static int ShownOf(int commits) => commits == MostCommits + 1 ? commits : MostCommits;

    private static IEnumerable<RequestNotice> List(ComparisonSide side, string verb)
    {
        var shown = side.Commits.Take(ShownOf(side.ListedCount())).ToList();
        foreach (var commit in shown)
            yield return Line(verb, commit);
        if (side.ListedCount() > shown.Count)
            yield return Note(verb, Quantity.Of(side.ListedCount() - shown.Count, "more commit"));
    }

    private static RequestNotice Line(string label, SourceCommit commit) =>
        Note(label, SourceText.ShortSubjectOf(commit) ?? "No subject was sent.") with { Commit = CheckoutReport.Short(commit.Id) };

    private static RequestNotice Note(string label, string text) => new(text) { Label = label, Detail = "", IsWarning = false };
}
