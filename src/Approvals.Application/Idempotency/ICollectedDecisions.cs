using Approvals.Application.Journal;

namespace Approvals.Application.Idempotency;

/// <summary>
/// Records the collected decisions that start no action; the journal records the starts in the same table. All methods throw
/// <see cref="JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public interface ICollectedDecisions
{
    /// <summary>The collector that releases the key of an expired or revoked approval. It does not start the action.</summary>
    const string Lapsed = "expired";

    /// <summary>Returns the approval of a key. If there is none, or it was collected, the key is given to <paramref name="id"/>.</summary>
    /// <param name="key">A digest of the caller, the route and the Idempotency-Key.</param>
    /// <param name="id">A new ID.</param>
    Task<Guid> FindOpenAsync(string key, Guid id, CancellationToken cancellationToken);

    /// <summary>
    /// Collects a decision, and updates the messages that show it. Returns true only for the first collector and its retries.
    /// </summary>
    /// <param name="id">A decided approval.</param>
    /// <param name="collector">The same for all retries of one call, and different for any other call.</param>
    Task<bool> CollectAsync(Guid id, string collector, CancellationToken cancellationToken);
}
