using Approvals.Domain.People;

namespace Approvals.Application.Scim;

public interface IDirectoryUserStore : IDirectoryStore<DirectoryUser>
{
    /// <summary>
    /// Creates the user, or updates it if it still has the same version. The same transaction records the person's names, and reactivates the person or
    /// deactivates and signs out the person, according to <see cref="DirectoryUser.IsActive"/>.
    /// </summary>
    /// <param name="user">With an empty <see cref="DirectoryUser.PersonId"/>, the store finds or creates the person.</param>
    Task<DirectoryWrite<DirectoryUser>> PutAsync(DirectoryUser user, ShownPerson claims, CancellationToken cancellationToken);

    /// <summary>Deletes the user if it still has the same version. The same transaction deactivates and signs out the person.</summary>
    Task<DirectoryWrite<DirectoryUser>> DeprovisionAsync(DirectoryUser user, CancellationToken cancellationToken);
}
