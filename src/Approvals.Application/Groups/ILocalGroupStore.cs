using Approvals.Application.AdminLog;
using Approvals.Domain.Principals;

namespace Approvals.Application.Groups;

/// <summary>
/// Stores the names of local groups, so that a group exists even without members. Memberships are stored with the accounts. All methods
/// throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public interface ILocalGroupStore
{
    /// <returns>False if the name was already stored.</returns>
    Task<bool> AddAsync(Principal group, AdminCall call, CancellationToken cancellationToken);

    /// <returns>False if the name was not stored.</returns>
    Task<bool> RemoveAsync(Principal group, AdminCall call, CancellationToken cancellationToken);

    /// <summary>True if the server has a local group, or a local account that belongs to a group.</summary>
    Task<bool> AnyAsync(CancellationToken cancellationToken);
}
