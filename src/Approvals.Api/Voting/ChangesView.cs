using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;
using Approvals.Facts.Notices;
using Approvals.Facts.Sources;

namespace Approvals.Api.Voting;

/// <summary>What a request ships, as text for people. See <see cref="ShippedChanges"/>.</summary>
public sealed record ChangesView(
    string? Summary, SourceCommit Commit, IReadOnlyList<SourceCommit> Commits, IReadOnlyList<SourceCommit> Removed,
    IReadOnlyList<string> Notes, string? CompareUrl, string? Warning, bool OldBuild)
{
    public static ChangesView Of(ShippedChanges changes)
    {
        var summary = changes.Summary is { } sentence ? TextOf(sentence) : null;
        var warning = changes.Warnings is [_, ..] warnings ? string.Join(' ', warnings.Select(TextOf)) : null;
        List<string> notes = [.. changes.Notes.Select(TextOf)];
        var link = changes.CompareLink?.AbsoluteUri;
        var own = Masked(changes.Source.Head);
        return new ChangesView(summary, own, Masked(changes.Added), Masked(changes.Removed), notes, link, warning, changes.IsOldBuild);
    }

    private static string TextOf(RequestNotice notice) => notice.Text(at => LocalTime.Text(at, NamedTimeZone.Utc));

    private static List<SourceCommit> Masked(ComparisonSide side) => [.. side.Commits.Select(Masked)];

    private static SourceCommit Masked(SourceCommit commit) => commit with { Subject = SourceText.SubjectOf(commit) };
}
