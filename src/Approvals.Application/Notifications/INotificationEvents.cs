using Approvals.Domain;

namespace Approvals.Application.Notifications;

/// <summary>Reads the events that caused notifications. A notification does not copy its event, because an erasure would miss the copy.</summary>
public interface INotificationEvents
{
    /// <returns>Events that a caller can cause, by notification id. Erased events are omitted.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyDictionary<Guid, RecordedEvent>> FindAsync(IReadOnlyCollection<Guid> notifications, CancellationToken cancellationToken);
}
