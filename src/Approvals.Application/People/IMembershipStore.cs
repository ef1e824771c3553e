using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>
/// The queries behind <see cref="IMembershipReader"/>, which callers use instead. A null group means "any approver". All methods throw
/// <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public interface IMembershipStore
{
    /// <summary>Lists one name of each member, in order.</summary>
    Task<IReadOnlyList<Principal>> ListNamesAsync(
        MembershipSources sources, Principal? group, Principal? after, int limit, CancellationToken cancellationToken);

    /// <summary>Returns one name each of some members. The names are not sorted, so the rest of a large group is not read.</summary>
    Task<IReadOnlyList<Principal>> TakeNamesAsync(
        MembershipSources sources, Principal? group, int limit, CancellationToken cancellationToken);

    /// <param name="prefix">Case-folded, and without <c>user:</c>.</param>
    Task<IReadOnlyList<Principal>> SearchNamesAsync(string prefix, int limit, CancellationToken cancellationToken);

    /// <summary>Returns one item for each name, from one snapshot.</summary>
    Task<IReadOnlyList<StoredMember>> LoadAsync(IReadOnlyCollection<Principal> names, CancellationToken cancellationToken);

    /// <param name="prefix">Case-folded, and without <c>group:</c>.</param>
    Task<IReadOnlyList<KnownGroup>> ListGroupsAsync(
        MembershipSources sources, string prefix, Principal? after, int limit, CancellationToken cancellationToken);

    /// <summary>Returns the name of the SCIM group that has this external id, or null.</summary>
    Task<Principal?> FindDirectoryGroupAsync(Guid externalId, CancellationToken cancellationToken);
}
