using Approvals.Application.Access;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>
/// Stores people and their names. Callers use <see cref="PersonDirectory"/>. All methods throw <see cref="Journal.JournalUnavailableException"/> if the
/// database is unavailable.
/// </summary>
public interface IPersonStore
{
    /// <summary>Reads everything that determines a person's permissions with one query.</summary>
    Task<Versioned<PersonAccess>> LoadAsync(PersonQuery query, CancellationToken cancellationToken);

    /// <summary>Stores what a credential shows; see <see cref="NameChanges.Of"/>. A deactivated person gets no names.</summary>
    /// <param name="known">The person's id, or null to find the person by subject or name, or to create one.</param>
    /// <returns>The person, followed by the people who lost a name to that person.</returns>
    Task<IReadOnlyList<Person>> RecordAsync(ShownPerson shown, Guid? known, CancellationToken cancellationToken);

    /// <summary>
    /// Removes the names and subjects of a person, unless a pending approval has one of the names: without the link, the person could vote there twice.
    /// </summary>
    /// <returns>The person without names; null if they are still needed.</returns>
    Task<Person?> EraseAsync(Guid id, CancellationToken cancellationToken);
}
