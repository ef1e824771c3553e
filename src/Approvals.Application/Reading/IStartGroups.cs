using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Application.Reading;

/// <summary>Reads a concurrency group for a state that was not read by its ID.</summary>
public interface IStartGroups
{
    /// <returns>Null, without a query, if the request is in no group.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<StartGroup?> FindAsync(Approval approval, CancellationToken cancellationToken);
}
