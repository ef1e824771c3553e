using System.Collections.Frozen;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>A person's names, groups, roles and sign-out times, read from one database snapshot.</summary>
/// <param name="Person">Null if only the name is known.</param>
/// <param name="DirectoryGroups">The person's SCIM groups, or null if the person has no SCIM user.</param>
/// <param name="Permissions">What the person's newest credential showed, or null if nothing is known.</param>
/// <param name="NameSignedOutAt">The last sign-out of the queried name, whoever held it at that time.</param>
public sealed record PersonAccess(Person? Person, FrozenSet<Principal>? DirectoryGroups, KnownPerson? Permissions, DateTimeOffset? NameSignedOutAt)
{
    /// <summary>Null unless the person has a local account with a password.</summary>
    public AccountAccess? Account { get; init; }
}
