using Approvals.Application.Reading;

namespace Approvals.Application.PersonalData;

/// <summary>Finds the approvals that are to be erased because of their age.</summary>
public interface IExpiredApprovals
{
    /// <summary>Examines the next few decided approvals that are old enough, in the order of their decisions.</summary>
    /// <param name="after">The <see cref="ExpiredApprovals.Next"/> of an earlier result; null for the beginning.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    Task<ExpiredApprovals> FindAsync(ApprovalRetentionRule rule, PageKey? after, CancellationToken cancellationToken);

    /// <returns>The position up to which every approval of the rule is erased; null if none was saved.</returns>
    Task<PageKey?> LoadProgressAsync(ApprovalRetentionRule rule, CancellationToken cancellationToken);

    /// <summary>Saves a position for all nodes. It stays valid when the rule's age changes.</summary>
    /// <param name="progress">The <see cref="ExpiredApprovals.Next"/> of a result.</param>
    Task SaveProgressAsync(ApprovalRetentionRule rule, PageKey progress, CancellationToken cancellationToken);
}
