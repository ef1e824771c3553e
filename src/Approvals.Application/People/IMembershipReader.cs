using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>
/// Answers who is in a group. A local account takes precedence over SCIM, and SCIM over the groups in a user's newest credential, as for a
/// vote. Deactivated users are never members. All methods read the database, check no permissions, and throw
/// <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public interface IMembershipReader
{
    /// <summary>Lists the members of a group by name, including invited users and users who lack the approver role.</summary>
    /// <param name="group">Null for "any approver": everyone who is known to have the approver role.</param>
    /// <param name="after">The last name of the previous page, or null for the first page.</param>
    Task<IReadOnlyList<Member>> ListMembersAsync(Principal? group, Principal? after, int limit, CancellationToken cancellationToken);

    /// <summary>
    /// Returns all members of a group, or null if it has more than <paramref name="limit"/>. A larger group is not loaded.
    /// </summary>
    /// <param name="group">Null for "any approver".</param>
    Task<IReadOnlyList<Member>?> FindAllMembersAsync(Principal? group, int limit, CancellationToken cancellationToken);

    /// <summary>
    /// Finds users by any of their current names. Unknown and deactivated users are omitted. See <see cref="Member.IsIn"/>.
    /// </summary>
    /// <returns>The users by the names that were asked for.</returns>
    Task<IReadOnlyDictionary<Principal, Member>> FindAsync(IEnumerable<Principal> users, CancellationToken cancellationToken);

    /// <summary>Counts the distinct users for whom <see cref="Member.CanApprove"/> is true, up to <paramref name="atMost"/>.</summary>
    /// <param name="principals">Users and groups. Services are ignored. An empty list means "any approver".</param>
    Task<int> CountApproversAsync(IReadOnlyList<Principal> principals, int atMost, CancellationToken cancellationToken);

    /// <summary>Lists the known groups by name.</summary>
    /// <param name="prefix">The beginning of the name, in any case and without <c>group:</c>. An empty string matches every group.</param>
    /// <param name="after">The last group of the previous page, or null for the first page.</param>
    Task<IReadOnlyList<KnownGroup>> ListGroupsAsync(string prefix, Principal? after, int limit, CancellationToken cancellationToken);

    /// <summary>Returns null if the group is unknown. A SCIM group is also found by its external id.</summary>
    Task<KnownGroup?> FindGroupAsync(Principal group, CancellationToken cancellationToken);

    /// <summary>
    /// Finds active and invited users by the beginning of a name, or of a word in the display name. The result is ordered by name.
    /// </summary>
    /// <param name="prefix">In any case and without <c>user:</c>. An empty string matches every user.</param>
    Task<IReadOnlyList<Member>> SearchPeopleAsync(string prefix, int limit, CancellationToken cancellationToken);

    /// <summary>
    /// True for a known group, and for a user name that anyone has or had, even if the user is deactivated. False for a service.
    /// </summary>
    Task<bool> IsKnownAsync(Principal name, CancellationToken cancellationToken);
}
