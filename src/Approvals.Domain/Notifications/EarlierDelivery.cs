using Approvals.Domain.Preferences;

namespace Approvals.Domain.Notifications;

/// <summary>A delivery that the approval has already.</summary>
public sealed record EarlierDelivery
{
    public required Guid Id { get; init; }

    public required NotificationKind Event { get; init; }

    public required string Recipient { get; init; }

    public required string Channel { get; init; }

    public required string Destination { get; init; }

    public required DeliveryStatus Status { get; init; }

    /// <summary>The time of its event.</summary>
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>True if it asks the recipient for a vote.</summary>
    public required bool IsVoteRequest { get; init; }

    /// <summary>True if a node is sending it at this moment.</summary>
    public required bool IsLeased { get; init; }

    /// <summary>True if it only corrects an earlier message.</summary>
    public bool IsUpdate { get; init; }
}
