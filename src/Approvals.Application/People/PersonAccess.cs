using System.Collections.Frozen;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>A person's names, groups, roles and sign-out times, read from one database snapshot.</summary>
/// <param name="Person">Null if only the name is known.</param>
/// <param name="DirectoryGroups">The person's SCIM groups, or null if the person has no SCIM user.</param>
/// <param name="Credentials">What the newest credential showed, for the queried name and for each of the person's names.</param>
public sealed record PersonAccess(Person? Person, FrozenSet<Principal>? DirectoryGroups, IReadOnlyDictionary<Principal, KnownPerson> Credentials);
