using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>
/// Who everybody is, under all of their names. Callers use <see cref="PersonDirectory"/>, which keeps the answers in memory. All methods throw
/// <see cref="Journal.JournalUnavailableException"/> when the database does not answer.
/// </summary>
public interface IPersonStore
{
    /// <summary>Stores what a credential or the company's directory shows; see <see cref="NameChanges.Of"/>. Somebody who has left gets no names.</summary>
    /// <param name="known">The person, if the caller knows; null: found by subject or name, or new.</param>
    /// <returns>The person first, then those who lost a name to them.</returns>
    Task<IReadOnlyList<Person>> RecordAsync(ShownPerson shown, Guid? known, CancellationToken cancellationToken);

    /// <summary>The person with this id; null if there is none.</summary>
    Task<Person?> FindAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>The person with this subject of the issuer; null if it was never shown.</summary>
    Task<Person?> FindAsync(string issuer, string subject, CancellationToken cancellationToken);

    /// <summary>Who has the name; if nobody has it now, who had it last; null if nobody ever had it.</summary>
    Task<Person?> FindAsync(Principal name, CancellationToken cancellationToken);

    /// <summary>
    /// Ends all names of somebody who has left, or gives them back to somebody who has returned, except those that somebody else got meanwhile.
    /// </summary>
    /// <returns>The person; null if there is none with this id.</returns>
    Task<Person?> SetActiveAsync(Guid id, bool isActive, CancellationToken cancellationToken);

    /// <summary>
    /// Makes a person active again together with their user of the directory, if that still has the version. The user gets a new one, so that a leaving that
    /// is under way fails its write and is repeated.
    /// </summary>
    /// <returns>The new version of the user; null if it has another version or is deleted. Then the person stays as they are.</returns>
    Task<long?> ReturnAsync(Guid id, Guid userId, long version, CancellationToken cancellationToken);

    /// <summary>Makes a person inactive together with their user of the directory, if that still has the version. The user gets a new one.</summary>
    /// <returns>The person and the new version of the user; null if it has another version or is deleted. Then the person stays as they are.</returns>
    Task<(Person Person, long Version)?> LeaveAsync(Guid id, Guid userId, long version, CancellationToken cancellationToken);

    /// <summary>
    /// Removes the names and subjects of a person, unless a pending approval has one of the names: without the link, the person could vote there twice.
    /// </summary>
    /// <returns>The person without names; null if they are still needed.</returns>
    Task<Person?> EraseAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>The people whose names have changed. A person may be returned several times.</summary>
    /// <param name="since">The <see cref="ChangedPersons.Position"/> of an earlier result; null returns nobody, only the position.</param>
    Task<ChangedPersons> ChangedAsync(DateTimeOffset? since, CancellationToken cancellationToken);
}
