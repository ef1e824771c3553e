namespace Approvals.Client.Contracts;

/// <summary>The commits that a request ships, as its requester reports them. They are not part of the context or its hash.</summary>
public sealed record Source
{
    /// <summary>The URL of the Git remote, in at most 500 characters.</summary>
    public string? Repository { get; set; }

    /// <summary>The branch or tag, in at most 300 characters.</summary>
    public string? Ref { get; set; }

    /// <summary>The commit and up to 29 first-parent ancestors, newest first. An item of a list has only the first commit.</summary>
    public IReadOnlyList<SourceCommit> Commits { get; set; } = [];

    /// <summary>How many files a person has changed since the commit. With any, the request does not pass <c>promoteFrom</c>.</summary>
    public int? UncommittedCount { get; set; }

    /// <summary>At most 20 directories or files that ship, relative to the repository's root; null for the whole repository.</summary>
    public IReadOnlyList<string>? Paths { get; set; }

    /// <summary>Git's comparisons with at most five commits of the concurrency group; null for a shallow clone, and in a list.</summary>
    public IReadOnlyList<SourceComparison>? Comparisons { get; set; }
}
