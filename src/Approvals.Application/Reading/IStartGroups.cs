using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Application.Reading;

/// <summary>Reads concurrency groups. A state that was read by its ID already has its own.</summary>
public interface IStartGroups
{
    /// <summary>The most earlier requests that a method returns.</summary>
    const int Limit = 50;

    /// <returns>Null, without a query, if the request is in no group.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<StartGroup?> FindAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>The earlier requests of the group that <see cref="StartRules.CanStillStart">can still start</see>, newest first.</summary>
    /// <returns>States without their comments. Empty, without a query, if the request is in no group.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Approval>> FindEarlierAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>The earlier requests of the group since its last start, in any state and with their comments, newest first.</summary>
    /// <param name="group">The request's group.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Approval>> FindSinceLastStartAsync(Approval approval, StartGroup group, CancellationToken cancellationToken);

    /// <summary>The runs that others wait for, oldest first. A dead run stays listed after the waiting approval has expired.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<BlockingRun>> FindBlockingRunsAsync(CancellationToken cancellationToken);
}
