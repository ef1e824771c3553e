using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <param name="MemberCount">
/// The number of members that <see cref="IMembershipReader.ListMembersAsync"/> lists, including invited users.
/// </param>
public sealed record KnownGroup(Principal Name, GroupSource Source, int MemberCount);
