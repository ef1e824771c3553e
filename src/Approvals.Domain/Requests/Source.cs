using System.Text.Json.Serialization;

namespace Approvals.Domain.Requests;

/// <summary>The code that a request ships, as the requester reports it. It decides nothing about who approves.</summary>
/// <param name="Repository">The URL of the remote, without credentials; null if the checkout has none.</param>
/// <param name="Ref">The branch or tag; null if it is unknown.</param>
/// <param name="Commits">The request's commit and its first-parent ancestors, newest first. The list is never empty.</param>
public sealed record Source(string? Repository, string? Ref, IReadOnlyList<SourceCommit> Commits)
{
    public const int MaxCommits = 30;
    public const int MaxComparisons = 5;
    public const int MaxPaths = 20;
    public const int MaxPath = 300;
    public const int MaxRepository = 500;
    public const int MaxRef = 300;
    public const int MaxSubject = 300;

    /// <summary>How many files a person has changed since the commit; null if the requester reports none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? UncommittedCount { get; init; }

    /// <summary>The parts of the repository to which the comparisons' lists are limited; null for the whole repository.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Paths { get; init; }

    /// <summary>The comparison with the live run comes first. Null if the requester could not compare, as in a shallow clone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<CommitComparison>? Comparisons { get; init; }

    /// <summary>The request's commit.</summary>
    [JsonIgnore]
    public SourceCommit Head => Commits[0];

    /// <summary>The commit that names the request in a list. With paths, it is the newest commit that the request adds to them.</summary>
    public SourceCommit LeadingCommit() => Paths is not null && Comparisons is [{ Added.Commits: [var newest, ..] }, ..] ? newest : Head;

    /// <returns>Null if the requester sent no comparison with this commit.</returns>
    public CommitComparison? ComparisonWith(string commit) => commit == Head.Id
        ? new CommitComparison(commit, CommitRelation.Same, ComparisonSide.Empty, ComparisonSide.Empty)
        : Comparisons?.FirstOrDefault(comparison => comparison.With == commit);

    /// <summary>True if the source shows that this commit is the request's commit or one of its ancestors.</summary>
    public bool Contains(string commit)
    {
        if (Commits.Any(listed => listed.Id == commit) || ComparisonWith(commit)?.Relation == CommitRelation.Ahead)
            return true;
        return (Comparisons ?? []).Any(comparison => comparison.Added.Commits.Any(added => added.Id == commit));
    }
}
