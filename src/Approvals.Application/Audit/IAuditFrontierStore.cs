using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>The frontier of the newest signed root, and the parts of the journal that are needed to extend it. All positions must be settled.</summary>
/// <remarks>All methods throw <see cref="Journal.JournalUnavailableException"/> when the database is unavailable.</remarks>
public interface IAuditFrontierStore
{
    /// <summary>Returns null if the root has no readable frontier. The frontier is not signed, so the caller must check it against the root.</summary>
    Task<MerkleFrontier?> FindAsync(SignedRoot root, CancellationToken cancellationToken);

    /// <summary>Stores the frontier if exactly this root is stored, and removes the frontiers of earlier roots.</summary>
    Task SaveAsync(SignedRoot root, MerkleFrontier frontier, CancellationToken cancellationToken);

    /// <summary>For each row after one position and up to another, passes on the first position of its approval. First rows are left out.</summary>
    Task ReadChangedAsync(long after, long upTo, Action<long> take, CancellationToken cancellationToken);

    /// <summary>
    /// Passes on the approvals that began after one position and up to another, in that order, each with the positions and hashes of its rows up to
    /// <paramref name="last"/>.
    /// </summary>
    Task ReadLeavesAsync(long after, long upTo, long last, Action<IReadOnlyList<(long Position, string Text)>> take, CancellationToken cancellationToken);
}
