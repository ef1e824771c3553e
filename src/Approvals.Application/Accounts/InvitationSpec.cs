using Approvals.Domain.Principals;

namespace Approvals.Application.Accounts;

/// <summary>The user to invite, and the permissions that the user gets by using the link.</summary>
/// <param name="Roles">Null keeps the roles of an existing account, and gives a new account <see cref="DefaultRoles"/>.</param>
/// <param name="Groups">Null keeps the groups of an existing account.</param>
public sealed record InvitationSpec(Principal Name, Roles? Roles, IReadOnlyList<Principal>? Groups)
{
    public const Roles DefaultRoles = Domain.Principals.Roles.Requester | Domain.Principals.Roles.Approver;

    /// <summary>The full name, which applies immediately. Null keeps the full name of an existing account.</summary>
    public string? DisplayName { get; init; }

    /// <summary>The manager, who applies immediately. Null keeps the manager of an existing account.</summary>
    public Principal? Manager { get; init; }

    /// <summary>All of the user's logins, which apply immediately. Null keeps the logins of an existing account.</summary>
    public IReadOnlyList<Principal>? Logins { get; init; }
}
