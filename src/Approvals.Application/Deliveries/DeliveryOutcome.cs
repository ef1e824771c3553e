using Approvals.Domain.Notifications;

namespace Approvals.Application.Deliveries;

/// <summary>The result of a leased delivery.</summary>
public sealed record DeliveryOutcome
{
    public required LeasedDelivery Delivery { get; init; }

    public required DeliveryStatus Status { get; init; }

    /// <summary>Null if it was not tried.</summary>
    public DeliveryAttempt? Attempt { get; init; }

    public string? Error { get; init; }

    public string? Reference { get; init; }

    /// <summary>For a pending delivery: the time until it is due again, from the database's now.</summary>
    public TimeSpan After { get; init; }

    /// <summary>True if it waits to be joined with others.</summary>
    public bool Held { get; init; }

    /// <summary>True if nothing more may be sent to its destination.</summary>
    public bool Disables { get; init; }

    /// <summary>Deliveries to make if all deliveries about this event to this recipient have failed.</summary>
    public IReadOnlyList<NewDelivery>? IfAllFailed { get; init; }

    /// <summary>With <see cref="Disables"/>: the digest of the address behind the destination; null if the destination is the address.</summary>
    public string? DisabledAddress { get; init; }
}
