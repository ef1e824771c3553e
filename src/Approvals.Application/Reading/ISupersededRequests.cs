using Approvals.Domain;

namespace Approvals.Application.Reading;

/// <summary>Finds the requests whose place a newer one takes: that of the same requester, policy, workflow and concurrency.</summary>
public interface ISupersededRequests
{
    /// <summary>The most pending requests that one call finds.</summary>
    const int Limit = 100;

    /// <summary>
    /// The older requests that are pending. The approval itself is among the results if a newer one exists: that one may have been committed first, and has not
    /// found this one then.
    /// </summary>
    /// <param name="approval">A new approval with a concurrency.</param>
    /// <param name="except">Other requests to leave out.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    Task<IReadOnlyList<SupersededRequest>> FindAsync(Approval approval, IReadOnlyList<Guid> except, CancellationToken cancellationToken);

    /// <summary>Finds a newer request that has started in the approval's group, or else its requester's pending or approved one.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<Guid?> FindNewerAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>The latest creation time of any request, if the database's clock has been set back behind it; otherwise null.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<DateTimeOffset?> FindFutureCreationAsync(CancellationToken cancellationToken);
}
