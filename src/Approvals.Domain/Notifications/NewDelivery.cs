using Approvals.Domain.Preferences;

namespace Approvals.Domain.Notifications;

/// <summary>A delivery that an event requires.</summary>
public sealed record NewDelivery
{
    /// <summary>Made by <see cref="DeliveryId"/>, so every node that plans the delivery gives it the same id.</summary>
    public required Guid Id { get; init; }

    public required NotificationKind Event { get; init; }

    public required string Recipient { get; init; }

    public required string Channel { get; init; }

    /// <summary>Where the channel sends it. For a delivery that cannot be sent, the recipient.</summary>
    public required string Destination { get; init; }

    /// <summary>One of <see cref="MessageTemplates"/>.</summary>
    public required string Template { get; init; }

    public DeliveryStatus Status { get; init; } = DeliveryStatus.Pending;

    /// <summary>True if it asks the recipient for a vote.</summary>
    public bool IsVoteRequest { get; init; }

    /// <summary>True if it only corrects an earlier message. If there is none, it is dropped.</summary>
    public bool UpdateOnly { get; init; }

    /// <summary>True for an in-app notification that is listed but never counts as unread.</summary>
    public bool IsResolved { get; init; }

    /// <summary>Why it failed or was dropped before the first attempt.</summary>
    public string? Error { get; init; }

    /// <summary>Text that the message contains beside the approval.</summary>
    public string? Note { get; init; }

    /// <summary>Null: it is due at once.</summary>
    public DateTimeOffset? NotBefore { get; init; }

    /// <summary>The channels to try, in this order, when all channels of the recipient have failed.</summary>
    public IReadOnlyList<string>? Fallbacks { get; init; }
}
