using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;
using Approvals.Facts.Sources;

namespace Approvals.Api.Voting;

/// <summary>What a request ships, as text for people. See <see cref="ShippedChanges"/>.</summary>
public sealed record ChangesView(string? Summary, IReadOnlyList<SourceCommit> Commits, string? CompareUrl, string? Warning)
{
    public static ChangesView Of(ShippedChanges changes)
    {
        var commits = changes.Commits.Select(commit => commit with { Subject = SourceText.SubjectOf(commit) });
        var warnings = changes.Warnings.Select(notice => notice.Text(at => LocalTime.Text(at, TimeZoneInfo.Utc))).ToList();
        var warning = warnings.Count == 0 ? null : string.Join(' ', warnings);
        return new ChangesView(changes.Summary, [.. commits], changes.CompareLink?.AbsoluteUri, warning);
    }
}
