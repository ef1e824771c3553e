using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Testing;

/// <summary>Knows no users and no groups.</summary>
public sealed class NoMembers : IMembershipReader, ICurrentGroups
{
    public Task<IReadOnlyCollection<Principal>?> FindGroupsAsync(Principal user, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyCollection<Principal>?>(null);

    public Task<IReadOnlyList<Member>> ListMembersAsync(
        Principal? group, Principal? after, int limit, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<Member>>([]);

    public Task<IReadOnlyList<Member>?> FindAllMembersAsync(Principal? group, int limit, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Member>?>([]);

    public Task<IReadOnlyDictionary<Principal, Member>> FindAsync(IEnumerable<Principal> users, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<Principal, Member>>(new Dictionary<Principal, Member>());

    public Task<int> CountApproversAsync(IReadOnlyList<Principal> principals, int atMost, CancellationToken cancellationToken) =>
        Task.FromResult(0);

    public Task<IReadOnlyList<KnownGroup>> ListGroupsAsync(
        string prefix, Principal? after, int limit, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<KnownGroup>>([]);

    public Task<KnownGroup?> FindGroupAsync(Principal group, CancellationToken cancellationToken) => Task.FromResult<KnownGroup?>(null);

    public Task<IReadOnlyList<Member>> SearchPeopleAsync(string prefix, int limit, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Member>>([]);

    public Task<bool> IsKnownAsync(Principal name, CancellationToken cancellationToken) => Task.FromResult(false);
}
