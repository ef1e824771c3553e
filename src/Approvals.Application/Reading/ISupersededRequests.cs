using Approvals.Domain;

namespace Approvals.Application.Reading;

/// <summary>Finds the requests whose place a newer one takes: that of the same requester, policy, workflow and concurrency.</summary>
public interface ISupersededRequests
{
    /// <summary>
    /// The pending requests that the new ones cancel. A new request is among the results if a newer one cancels it, because the newer
    /// one may have been committed first.
    /// </summary>
    /// <param name="created">At least one new request. All have the same requester, policy, workflow and concurrency.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    Task<IReadOnlyList<SupersededRequest>> FindAsync(IReadOnlyList<Approval> created, CancellationToken cancellationToken);

    /// <summary>Finds a newer request that has started in the approval's group, or else its requester's pending or approved one.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<Guid?> FindNewerAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>The latest creation time of any request, if the database's clock has been set back behind it; otherwise null.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<DateTimeOffset?> FindFutureCreationAsync(CancellationToken cancellationToken);
}
