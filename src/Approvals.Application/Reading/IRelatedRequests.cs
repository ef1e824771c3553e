using Approvals.Domain;

namespace Approvals.Application.Reading;

/// <summary>Finds the few requests that can matter to the approvers of another one. It checks no permissions.</summary>
public interface IRelatedRequests
{
    /// <summary>How many requests of a workflow, policy or requester are examined, so that a long history slows no page.</summary>
    const int SearchDepth = 50;

    /// <summary>
    /// Returns the latest decisions on the same context or SQL, recent ones with the same title, the job's newer requests and previous
    /// approval, the request that <see cref="Facts.Notices.RequestNotices.PreviousTag"/> names and others that name it, and the latest
    /// request for changes that this request follows, with its first answers.
    /// </summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Approval>> FindAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>The latest started approval that had this request's reusable idempotency key; null if there is none.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<Approval.Decided?> FindPredecessorAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>True if the user who started a request has been deactivated.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<bool> HasStarterLeftAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>The time of the latest incomplete restore since a request was created; null if there was none.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<DateTimeOffset?> FindRestoreAsync(Approval approval, CancellationToken cancellationToken);
}
