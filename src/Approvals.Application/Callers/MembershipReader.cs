using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.Callers;

/// <summary>The store selects the names, and <see cref="PermissionRules"/> judges each user from the same data as a vote.</summary>
public sealed class MembershipReader(IMembershipStore store, IKnownPeopleStore known, PermissionRules rules) : IMembershipReader
{
    private const int CountedPerPage = 100;

    public async Task<IReadOnlyList<Member>> ListMembersAsync(
        Principal? group, Principal? after, int limit, CancellationToken cancellationToken)
    {
        var members = new List<Member>();
        while (members.Count < limit)
        {
            var wanted = limit - members.Count;
            var names = await store.ListNamesAsync(rules.Sources, group, after, wanted, cancellationToken);
            members.AddRange((await LoadAsync(names, cancellationToken)).Where(member => member.IsIn(group)));
            if (names.Count < wanted)
                break;
            after = names[^1];
        }

        return members;
    }

    public async Task<IReadOnlyList<Member>?> FindAllMembersAsync(Principal? group, int limit, CancellationToken cancellationToken)
    {
        var names = await store.TakeNamesAsync(rules.Sources, group, limit + 1, cancellationToken);
        if (names.Count > limit)
            return null;
        return [.. (await LoadAsync(names, cancellationToken)).Where(member => member.IsIn(group)).DistinctBy(UserOf)];
    }

    public async Task<IReadOnlyDictionary<Principal, Member>> FindAsync(
        IEnumerable<Principal> users, CancellationToken cancellationToken) =>
        (await LoadAsync([.. users.Where(user => user.IsUser)], cancellationToken)).ToDictionary(member => member.Name);

    public async Task<int> CountApproversAsync(IReadOnlyList<Principal> principals, int atMost, CancellationToken cancellationToken)
    {
        var approvers = ApproversIn((await FindAsync(principals, cancellationToken)).Values).ToHashSet(StringComparer.Ordinal);
        List<Principal?> groups = principals.Count == 0 ? [null] : [.. principals.Where(name => name.Kind == PrincipalKind.Group)];
        foreach (var group in groups)
        {
            Principal? after = null;
            while (approvers.Count < atMost)
            {
                var page = await ListMembersAsync(group, after, CountedPerPage, cancellationToken);
                approvers.UnionWith(ApproversIn(page));
                if (page.Count < CountedPerPage)
                    break;
                after = page[^1].Name;
            }
        }

        return Math.Min(approvers.Count, atMost);
    }

    public async Task<IReadOnlyList<KnownGroup>> ListGroupsAsync(
        string prefix, Principal? after, int limit, CancellationToken cancellationToken) =>
        Fold(prefix) is { } folded ? await store.ListGroupsAsync(rules.Sources, folded, after, limit, cancellationToken) : [];

    public async Task<KnownGroup?> FindGroupAsync(Principal group, CancellationToken cancellationToken)
    {
        if (rules.Sources.Directory && Guid.TryParseExact(group.Name, "D", out var externalId))
            group = await store.FindDirectoryGroupAsync(externalId, cancellationToken) ?? group;
        // A name sorts before all longer names that begin with it.
        return (await store.ListGroupsAsync(rules.Sources, group.Name, after: null, limit: 1, cancellationToken))
            .SingleOrDefault(found => found.Name == group);
    }

    public async Task<IReadOnlyList<Member>> SearchPeopleAsync(string prefix, int limit, CancellationToken cancellationToken) =>
        Fold(prefix) is { } folded
            ? await LoadAsync(await store.SearchNamesAsync(folded, limit, cancellationToken), cancellationToken)
            : [];

    public async Task<bool> IsKnownAsync(Principal name, CancellationToken cancellationToken) => name.Kind switch
    {
        PrincipalKind.User => await known.IsKnownAsync(name, cancellationToken),
        PrincipalKind.Group => await FindGroupAsync(name, cancellationToken) is not null,
        _ => false,
    };

    private async Task<IReadOnlyList<Member>> LoadAsync(IReadOnlyList<Principal> names, CancellationToken cancellationToken)
    {
        if (names.Count == 0)
            return [];
        var stored = await store.LoadAsync([.. names.Distinct()], cancellationToken);
        return [.. stored.Select(rules.MemberOf).OfType<Member>().OrderBy(member => member.Name.Text, StringComparer.Ordinal)];
    }

    private static IEnumerable<string> ApproversIn(IEnumerable<Member> members) =>
        members.Where(member => member.CanApprove).Select(UserOf);

    private static string UserOf(Member member) => member.Person?.Id.ToString() ?? member.Name.Text;

    /// <summary>Folds the beginning of a name as names are folded. Returns null if no name can begin with it.</summary>
    private static string? Fold(string prefix) => Principal.TryParse($"user:{prefix}x", out var name) ? name.Name[..^1] : null;
}
