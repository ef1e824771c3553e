using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Application.Reading;

/// <summary>Reads a concurrency group for a state that was not read by its ID.</summary>
public interface IStartGroups
{
    /// <summary>The most requests that <see cref="FindEarlierAsync"/> returns.</summary>
    const int Limit = 50;

    /// <returns>Null, without a query, if the request is in no group.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<StartGroup?> FindAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>The earlier requests of the group that <see cref="StartRules.CanStillStart">can still start</see>, newest first.</summary>
    /// <returns>States without their comments. Empty, without a query, if the request is in no group.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Approval>> FindEarlierAsync(Approval approval, CancellationToken cancellationToken);
}
