namespace Approvals.Application.People;

/// <summary>Lists everyone whom the server knows, ordered by name.</summary>
public interface IPeopleList
{
    /// <param name="search">Text that one of the user's names must contain, in lowercase. Empty matches everyone.</param>
    /// <param name="after">The last name of the previous page, or an empty string.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<ListedPerson>> ListAsync(string search, string after, int limit, CancellationToken cancellationToken);
}
