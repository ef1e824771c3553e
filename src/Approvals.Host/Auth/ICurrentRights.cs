using Approvals.Domain.People;

namespace Approvals.Host.Auth;

/// <summary>
/// Compares each credential with the newest credential of the same person, because only the newest says in which groups the person is.
/// </summary>
public interface ICurrentRights
{
    /// <summary>Called when a credential was accepted: a token when it is validated, at most once a minute; a session with every request.</summary>
    /// <param name="firstSeen">Used as the time of issue when the credential does not say it.</param>
    void Record(Identity identity, DateTimeOffset firstSeen);

    /// <summary>
    /// Returns the identity with the groups that the company's directory gives the person. If the directory does not know the person: without the groups that a
    /// newer credential of the person no longer shows.
    /// </summary>
    Identity WithCurrentGroups(Identity identity);

    /// <summary>
    /// Returns an identity whose credential left its groups out with those that an earlier credential showed, as long as these are trusted. So
    /// nobody loses a right because of too many groups.
    /// </summary>
    Task<Identity> WithKnownGroupsAsync(Identity identity, CancellationToken cancellationToken) => Task.FromResult(identity);

    /// <summary>
    /// The person of an accepted credential with all their names; null if nobody is known by more than this name. Comes after <see cref="Record"/>, and
    /// reads what <see cref="WithCurrentGroups"/> needs.
    /// </summary>
    /// <exception cref="Application.Journal.JournalUnavailableException">The credential shows something new, and the database does not answer.</exception>
    ValueTask<Person?> IdentifyAsync(Identity identity, CancellationToken cancellationToken) => default;

    /// <summary>Calls <paramref name="changed"/> when <see cref="WithCurrentGroups"/> may return something else, until the result is disposed.</summary>
    IDisposable Subscribe(Identity identity, Action changed);
}
