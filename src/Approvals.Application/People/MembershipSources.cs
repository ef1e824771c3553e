using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>The settings that determine which stored memberships apply.</summary>
/// <param name="Directory">True if SCIM decides the groups of its users.</param>
/// <param name="ApproverGrants">The names and groups to which <c>Auth:Roles</c> grants the approver role.</param>
public sealed record MembershipSources(bool LocalAccounts, bool Directory, IReadOnlyList<PrincipalPattern> ApproverGrants);
