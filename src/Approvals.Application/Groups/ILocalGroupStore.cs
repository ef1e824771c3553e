using Approvals.Domain.Principals;

namespace Approvals.Application.Groups;

/// <summary>
/// Stores the names of local groups, so that a group exists even without members. Memberships are stored with the accounts. All methods
/// throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public interface ILocalGroupStore
{
    /// <summary>Does nothing if the name is already stored.</summary>
    Task AddAsync(Principal group, CancellationToken cancellationToken);

    Task RemoveAsync(Principal group, CancellationToken cancellationToken);
}
