using Approvals.Application.Scim;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Testing;

/// <summary>Writes directory users directly to the store, so that no node is signaled.</summary>
public static class DirectoryWrites
{
    /// <summary>Writes a user who has no email addresses. The user takes no name from another person.</summary>
    public static Task<DirectoryWrite<DirectoryUser>> PutAsync(this IDirectoryUserStore store, DirectoryUser user, CancellationToken cancellationToken) =>
        store.PutAsync(user, new ShownPerson { Name = user.Principal, Subject = user.ExternalId }, cancellationToken);

    /// <summary>Deactivates or reactivates a person through the directory user with the person's first name, which is created if needed.</summary>
    public static async Task SetActiveAsync(this IDirectoryUserStore store, Person person, bool isActive)
    {
        var name = person.Names.Select(held => held.Name).MinBy(name => name.Text, StringComparer.Ordinal)!;
        var user = await store.FindAsync(name, default) ?? new DirectoryUser
        {
            Id = Guid.CreateVersion7(),
            Principal = name,
            ExternalId = null,
            PersonId = person.Id,
            IsActive = isActive,
            Attributes = "{}",
            CreatedAt = DateTimeOffset.UnixEpoch,
            ChangedAt = DateTimeOffset.UnixEpoch,
            Version = null,
        };
        if ((await store.PutAsync(user with { IsActive = isActive }, default)).Saved is null)
            throw new InvalidOperationException($"The directory user {name.Text} was not written.");
    }
}
