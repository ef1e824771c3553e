namespace Approvals.Application.Notifications;

/// <summary>An in-app notification, as one reader sees it.</summary>
public sealed record InAppNotification
{
    public required Guid Id { get; init; }

    public required Guid ApprovalId { get; init; }

    /// <summary>The kind of event in camel case, such as <c>stageOpened</c>.</summary>
    public required string Event { get; init; }

    public required string Recipient { get; init; }

    /// <summary>The title of the approval.</summary>
    public required string Title { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>When this reader read it, or when it stopped needing their attention; null if unread.</summary>
    public required DateTimeOffset? ReadAt { get; init; }

    /// <summary>Since when it needs no action any more; null if it still does.</summary>
    public required DateTimeOffset? ResolvedAt { get; init; }
}
