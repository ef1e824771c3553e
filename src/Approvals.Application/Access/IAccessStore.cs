namespace Approvals.Application.Access;

/// <summary>The reads that refresh the access cache. Both throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.</summary>
public interface IAccessStore
{
    /// <summary>The token of every scope. Database triggers replace a token in the same transaction as any change that affects permissions.</summary>
    Task<IReadOnlyDictionary<AccessScope, string>> ReadTokensAsync(CancellationToken cancellationToken);

    /// <summary>The current and future out-of-office periods of active users, with the token of <see cref="AccessScope.People"/>.</summary>
    /// <param name="approversOnly">True to exclude users whose newest credential lacks the approver role or was revoked by a sign-out.</param>
    Task<Versioned<OutOfOfficeRules>> LoadOutOfOfficeAsync(bool approversOnly, CancellationToken cancellationToken);
}
