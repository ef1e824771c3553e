using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;

namespace Approvals.Application.Deliveries;

/// <summary>A delivery that this node has leased: no other node sends it before the lease ends.</summary>
public sealed record LeasedDelivery
{
    public required Guid Id { get; init; }

    public required Guid ApprovalId { get; init; }

    /// <summary>The version of the event.</summary>
    public required int Version { get; init; }

    public required NotificationKind Event { get; init; }

    public required string Recipient { get; init; }

    public required string Channel { get; init; }

    public required string Destination { get; init; }

    public required string Template { get; init; }

    /// <summary>That of the request, or <see cref="IDeliveryQueue.UpdatePriority"/>.</summary>
    public required Priority Priority { get; init; }

    /// <summary>Attempts since the delivery was made, or since an operator asked to send it again.</summary>
    public required int Attempts { get; init; }

    /// <summary>True if it asks the recipient for a vote.</summary>
    public required bool IsVoteRequest { get; init; }

    /// <summary>True if it only corrects an earlier message.</summary>
    public required bool UpdateOnly { get; init; }

    /// <summary>True if it has waited to be joined with others.</summary>
    public required bool IsHeld { get; init; }

    /// <summary>The digest that it was joined into; null if it is sent alone.</summary>
    public required Guid? Digest { get; init; }

    /// <summary>Text that the message contains beside the approval.</summary>
    public required string? Note { get; init; }

    /// <summary>The channel's reference of the message about this approval that was sent last to this destination; null if there is none.</summary>
    public required string? Reference { get; init; }

    /// <summary>Why nothing may be sent to the destination; null if it may be used.</summary>
    public required string? DisabledBecause { get; init; }

    /// <summary>The channels to try, in this order, when all channels of the recipient have failed.</summary>
    public required IReadOnlyList<string> Fallbacks { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public required DateTimeOffset DatabaseTime { get; init; }

    /// <summary>By the database's clock. It tells this lease from a later one of the same node.</summary>
    public required DateTimeOffset LeasedUntil { get; init; }

    /// <summary>The state at the time of the lease. Null for an announcement, whose <see cref="Note"/> names its change.</summary>
    public required Approval? Approval { get; init; }

    /// <summary>The run that had claimed the approval at the time of the lease; null if there was none.</summary>
    public string? CollectedBy { get; init; }

    /// <summary>How many attempts there were before an operator last asked to send it again; 0 if nobody asked.</summary>
    public int AttemptsBefore { get; init; }

    /// <summary>True if an operator asked to send it again, which holds also for what is sent too late otherwise.</summary>
    public bool IsManualRetry => AttemptsBefore > 0;

    /// <summary>The <see cref="DeliveryOutcome.DisabledAddress"/> with which the destination was disabled.</summary>
    public string? DisabledAddress { get; init; }

    public CrashEvidence Evidence { get; init; } = CrashEvidence.None;

    /// <summary>True if the recipient's current groups decide whether the message is sent, and what it contains.</summary>
    public bool DependsOnMembership(DeliveryPlanner planner) => Approval is not null && (UpdateOnly
        ? planner.UpdatesAsMember(Approval, Recipient) && !planner.IsForEverybody(Channel, Destination)
        : IsVoteRequest && planner.AsksAsMember(Channel, Approval, Event, Recipient, Destination));
}
