namespace Approvals.Application.Announcements;

/// <summary>
/// Puts announcements into the delivery queue. They are derived from the stored changes, so none is lost, even if an older node made the
/// change. All methods throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public interface IAnnouncementStore
{
    /// <summary>The oldest changes that have no deliveries yet. The first version of a policy needs none.</summary>
    /// <param name="withDeactivations">True to include the accounts that were deactivated within the last day.</param>
    Task<IReadOnlyList<AnnouncementId>> FindUnplannedAsync(bool withDeactivations, int limit, CancellationToken cancellationToken);

    Task<Announcement> ReadAsync(AnnouncementId change, CancellationToken cancellationToken);

    /// <summary>Queues the deliveries of a change, unless another node already has.</summary>
    Task PlanAsync(AnnouncementId change, IReadOnlyList<AnnouncementDelivery> deliveries, CancellationToken cancellationToken);

    /// <summary>Moves the unsent and in-app announcements of version 0.3.0 into the queue, with their read marks.</summary>
    Task AdoptOlderAsync(CancellationToken cancellationToken);
}
