namespace Approvals.Client.Contracts;

/// <summary>A commit of a <see cref="Source"/>.</summary>
public sealed record SourceCommit
{
    /// <summary>The full hash: 40 or 64 lowercase hexadecimal digits.</summary>
    public required string Id { get; init; }

    /// <summary>One line of at most 300 characters; null if the requester left it out.</summary>
    public string? Subject { get; set; }

    /// <summary>The committer time.</summary>
    public required DateTimeOffset At { get; init; }
}
