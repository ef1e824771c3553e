using Approvals.Application.Reading;
using Approvals.Domain.Notifications;

namespace Approvals.Application.Deliveries;

/// <summary>The deliveries of all approvals, for operators. All methods throw <see cref="Journal.JournalUnavailableException"/> when the database is unavailable.</summary>
public interface IRecentDeliveries
{
    /// <summary>Lists deliveries, newest first.</summary>
    /// <param name="status">Null for all statuses.</param>
    /// <param name="channel">Null for all channels.</param>
    /// <param name="after">The last delivery of the previous page; null for the first page.</param>
    Task<IReadOnlyList<DeliveryRecord>> ListAsync(DeliveryStatus? status, string? channel, int limit, PageKey? after, CancellationToken cancellationToken);

    /// <summary>Summarizes the failed deliveries that were created within <see cref="DeliveryFailures.Window"/>.</summary>
    Task<DeliveryFailures> FailuresAsync(CancellationToken cancellationToken);
}
