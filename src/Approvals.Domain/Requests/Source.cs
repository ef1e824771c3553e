using System.Text.Json.Serialization;

namespace Approvals.Domain.Requests;

/// <summary>The code that a request ships, as the requester reports it. It decides nothing about who approves.</summary>
/// <param name="Repository">The URL of the remote, without credentials; null if the checkout has none.</param>
/// <param name="Ref">The branch or tag; null if it is unknown.</param>
/// <param name="Commits">The checked-out commit and its first-parent ancestors, newest first. The list is never empty.</param>
public sealed record Source(string? Repository, string? Ref, IReadOnlyList<SourceCommit> Commits)
{
    public const int MaxCommits = 30;
    public const int MaxRepository = 500;
    public const int MaxRef = 300;
    public const int MaxSubject = 300;

    /// <summary>The checked-out commit.</summary>
    [JsonIgnore]
    public SourceCommit Head => Commits[0];

    public bool Lists(SourceCommit commit) => Commits.Any(listed => listed.Id == commit.Id);
}
