using Approvals.Common.Checkouts;
using Approvals.Facts.Notices;

namespace Approvals.Facts.Sources;

/// <summary>The commits since the last run, for a message or card. Its heading already names the newest commit.</summary>
public static class CommitNotes
{
    /// <summary>A message shortens a much longer value, and then cannot offer Approve.</summary>
    private const int LongestNote = 400;

    public static IEnumerable<RequestNotice> Of(ShippedChanges changes)
    {
        if (!changes.HasLastRun || changes.Summary is not { } summary)
            return [];
        List<string> lists = [];
        foreach (var commit in changes.Commits.Skip(1))
        {
            var text = $"{CheckoutReport.Short(commit.Id)} {SourceText.SubjectOf(commit)}".TrimEnd();
            if (lists.Count > 0 && lists[^1].Length + text.Length <= LongestNote)
                lists[^1] += $" · {text}";
            else
                lists.Add(text);
        }

        return [Note("Changes", summary), .. lists.Select(list => Note("Also ships", list))];
    }

    private static RequestNotice Note(string label, string text) => new(text) { Label = label, Detail = "", IsWarning = false };
}
