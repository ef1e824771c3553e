namespace Approvals.Application.Reading;

/// <summary>What is known of an approval whose state cannot be read. The texts are those of the database.</summary>
public sealed record UnreadableApproval
{
    public required Guid Id { get; init; }

    public required int Version { get; init; }

    /// <summary>Such as <c>pending</c>. A newer version may have more than this one knows.</summary>
    public required string Status { get; init; }

    public required string Title { get; init; }

    /// <summary>A principal's text.</summary>
    public required string Requester { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }
}
