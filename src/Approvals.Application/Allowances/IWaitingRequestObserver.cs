using Approvals.Application.Journal;
using Approvals.Domain;

namespace Approvals.Application.Allowances;

/// <summary>Receives the outcome of the <see cref="WaitingRequestApprover"/>, whose commits do not pass through an entity.</summary>
public interface IWaitingRequestObserver
{
    /// <summary>Called for each approval that a commit changed, so that waiting clients, other nodes and deliveries react immediately.</summary>
    /// <param name="results">The decisions that the entry contains.</param>
    void Committed(JournalEntry entry, IReadOnlyList<DecisionResult> results);

    /// <summary>Called when matching requests may have been left pending.</summary>
    /// <param name="granting">The approval that granted the allowance.</param>
    void Failed(Guid granting, Exception failure);
}
