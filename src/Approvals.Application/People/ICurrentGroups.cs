using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Reads a user's groups for conditions, which must distinguish "in no group" from "unknown".</summary>
public interface ICurrentGroups
{
    /// <returns>Null unless a local account, the directory or a credential within <c>Auth:MembershipTrust</c> lists all groups.</returns>
    Task<IReadOnlyCollection<Principal>?> FindGroupsAsync(Principal user, CancellationToken cancellationToken);
}
