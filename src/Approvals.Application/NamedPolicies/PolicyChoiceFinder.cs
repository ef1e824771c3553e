using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Application.NamedPolicies;

/// <summary>
/// Finds the requesters who can choose between policies, for the editor's review and <c>doctor</c>. A choice can be intended, so it is
/// not among the API's policy warnings, which fail <c>--strict</c>.
/// </summary>
public sealed class PolicyChoiceFinder(RequesterKeys keys, IMembershipReader members)
{
    /// <summary>The result is advice, so a large directory is only sampled.</summary>
    private const int MaxRead = 200;

    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<IReadOnlyList<PolicyChoice>> FindAsync(PolicySet policies, CancellationToken cancellationToken)
    {
        var listing = policies.InForce.Where(policy => policy.RequesterPatterns().Count > 0).ToList();
        if (listing.Count < 2)
            return [];

        var people = await FindPeopleAsync([.. listing.SelectMany(policy => policy.RequesterPatterns()).Distinct()], cancellationToken);
        var requesters = people.Select(person => person.ToCaller()).Where(caller => caller.Is(Roles.Requester));
        return PolicyChoice.Find(policies, [.. await keys.ListAsync(cancellationToken), .. requesters]);
    }

    /// <summary>The choices that include a draft, once it has been saved.</summary>
    public async Task<IEnumerable<PolicyWarning>> WarningsAsync(PolicySet current, NamedPolicy draft, CancellationToken cancellationToken)
    {
        var saved = new PolicySet(current.All.Where(policy => policy.Name != draft.Name).Append(draft));
        var choices = await FindAsync(saved, cancellationToken);
        return choices.Where(choice => choice.Policies.Contains(draft.Name)).Select(choice => choice.ToWarning(draft.Name));
    }

    private async Task<List<Member>> FindPeopleAsync(List<PrincipalPattern> entries, CancellationToken cancellationToken)
    {
        var named = entries.Select(entry => entry.Exact).OfType<Principal>().ToList();
        var groups = named.FindAll(name => name.Kind == PrincipalKind.Group);
        foreach (var prefix in entries.Select(entry => entry.GroupPrefix).OfType<string>())
            groups.AddRange((await members.ListGroupsAsync(prefix, after: null, MaxRead, cancellationToken)).Select(group => group.Name));

        List<Member> people = [.. (await members.FindAsync(named.Where(name => name.IsUser), cancellationToken)).Values];
        foreach (var group in groups.Distinct().Take(MaxRead))
            people.AddRange(await members.ListMembersAsync(group, after: null, MaxRead, cancellationToken));
        return [.. people.DistinctBy(person => person.Name)];
    }
}
