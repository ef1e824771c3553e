using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Counts active users that the server knows from the directory, local accounts or credentials that it has seen.</summary>
public interface IKnownMembers
{
    /// <param name="principals">Users and groups. A user who matches several of them counts once. An empty list matches all users.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<long> CountAsync(IReadOnlyList<Principal> principals, CancellationToken cancellationToken);
}
