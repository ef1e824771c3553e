using Approvals.Domain.Notifications;

namespace Approvals.Application.Deliveries;

/// <summary>One attempt to send a delivery.</summary>
public sealed record DeliveryAttempt(DateTimeOffset At, DeliveryStatus Status)
{
    /// <summary>The status or reply code of the receiver; null if there was none.</summary>
    public int? Code { get; init; }

    public string? Error { get; init; }

    /// <summary>In milliseconds.</summary>
    public long DurationMs { get; init; }
}
