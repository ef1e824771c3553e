using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>A user in the list of all users.</summary>
/// <param name="Name">The name of the local account or SCIM user, or else the first of the user's names.</param>
public sealed record ListedPerson(Principal Name, string? DisplayName, PersonSource Source)
{
    /// <inheritdoc cref="Person.Logins"/>
    public IReadOnlyList<Principal> Logins { get; init; } = [];
}
