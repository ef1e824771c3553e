using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Everything that is stored about the holder of a name and determines a <see cref="Member"/>.</summary>
public sealed record StoredMember(Principal Name, PersonAccess Access, string? DisplayName, PersonSource Source)
{
    /// <summary>The groups of a local account that has no password; otherwise null.</summary>
    public IReadOnlySet<Principal>? InvitedGroups { get; init; }

    public Roles InvitedRoles { get; init; }
}
