using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>
/// Reads who has lost access. All methods throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public interface IDepartures
{
    /// <summary>The pending requests that were made by users who are deactivated now.</summary>
    Task<IReadOnlyList<Guid>> FindAbandonedAsync(CancellationToken cancellationToken);

    /// <summary>The users whom an operator has signed out in the last 30 days, and the groups that their tokens had.</summary>
    Task<IReadOnlySet<Principal>> FindSignedOutAsync(CancellationToken cancellationToken);
}
