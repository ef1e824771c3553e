using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Finds the names that the identity provider or the directory gives to users.</summary>
public interface IDisplayNames
{
    /// <param name="at">A name that passed to another person after this time is omitted.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyDictionary<Principal, string>> FindAsync(IEnumerable<Principal> principals, DateTimeOffset at, CancellationToken cancellationToken);
}
