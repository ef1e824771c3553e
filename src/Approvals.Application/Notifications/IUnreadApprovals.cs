using Approvals.Domain.Principals;

namespace Approvals.Application.Notifications;

/// <summary>Finds the requests about which a user has an unread notification.</summary>
public interface IUnreadApprovals
{
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Guid>> AmongAsync(Caller reader, IReadOnlyCollection<Guid> approvals, CancellationToken cancellationToken);
}
