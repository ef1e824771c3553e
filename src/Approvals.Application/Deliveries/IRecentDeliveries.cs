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

    /// <summary>Like <see cref="IDeliveryLog.RetryAsync"/>, but changes nothing unless the delivery has failed.</summary>
    /// <returns>True if this call queued the delivery.</returns>
    Task<bool> RetryIfFailedAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Summarizes the failed deliveries that were created within <see cref="DeliveryFailures.Window"/>.</summary>
    /// <param name="channels">The configured channels. A group needs no address for any other.</param>
    Task<DeliveryFailures> FailuresAsync(IEnumerable<string> channels, CancellationToken cancellationToken);

    /// <summary>Summarizes the channels whose deliveries are not going out. It reads at most 10,000 pending deliveries.</summary>
    Task<IReadOnlyList<StuckChannel>> StuckAsync(CancellationToken cancellationToken);

    /// <summary>Counts up to 10,000 outbox messages that have no deliveries yet after <see cref="StuckChannel.OverdueAfter"/>.</summary>
    Task<long> CountOverdueMessagesAsync(CancellationToken cancellationToken);
}
