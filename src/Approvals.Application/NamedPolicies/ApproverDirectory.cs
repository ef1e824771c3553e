using Approvals.Application.People;
using Approvals.Domain.Creation;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Routing;

namespace Approvals.Application.NamedPolicies;

/// <summary>Reads what a new request needs to know about its possible approvers.</summary>
public sealed class ApproverDirectory(IMembershipReader members, IManagerReader managers, IDepartures departures, PersonDirectory persons)
{
    /// <summary>A larger group is not loaded, and is assumed to have enough members.</summary>
    private const int MaxMembers = 50;

    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<KnownApprovers> ReadAsync(NamedPolicy policy, RawJson? context, Starters starters, CancellationToken token)
    {
        var terms = policy.Terms();
        var lookups = terms.Stages.SelectMany(stage => stage.Rules).SelectMany(rule => rule.Lookups ?? []).ToHashSet();
        var manager = lookups.Contains(Lookup.Manager) && starters.VerifiedUser is { } user ? await managers.FindAsync(user, token) : null;
        var owner = lookups.Contains(Lookup.Owner) ? starters.Requester.AgentOwner : null;
        var values = (context ?? RawJson.EmptyObject).Parse();
        var found = lookups.Select(lookup => lookup.GroupIn(values)).Append(manager).Append(owner).OfType<Principal>();
        var named = terms.NamedInRules().Union(found).ToLookup(name => name.Kind);

        var users = await members.FindAsync(named[PrincipalKind.User], token);
        // A sign-out forgets roles and groups until the next sign-in. It must not let an operator cause a fallback.
        var signedOut = await departures.FindSignedOutAsync(token);
        HashSet<Principal> complete = [.. users.Where(user => !user.Value.Names.Any(signedOut.Contains)).Select(user => user.Key)];
        List<Member> people = [.. complete.Select(name => users[name])];
        foreach (var name in named[PrincipalKind.User].Except(users.Keys))
        {
            // A name that nobody has had yet may belong to a user who has not signed in.
            if (await members.IsKnownAsync(name, token) || await WasErasedAsync(name, token))
                complete.Add(name);
        }

        List<Principal> unknown = [];
        foreach (var group in named[PrincipalKind.Group])
        {
            if (signedOut.Contains(group) || await members.FindAllMembersAsync(group, MaxMembers, token) is not { } all)
                continue;
            people.AddRange(all);
            complete.Add(group);
            if (all.Count == 0 && !await members.IsKnownAsync(group, token))
                unknown.Add(group);
        }

        var voters = people.DistinctBy(member => member.Person?.Id ?? (object)member.Name).Select(CallerOf);
        var isOwnerGone = owner is not null && (!owner.IsUser || owner == PersonEraser.Placeholder);
        return new KnownApprovers(manager, isOwnerGone ? null : owner, new KnownVoters([.. voters], complete, HasEveryApprover: false))
        {
            UnknownGroups = unknown,
        };
    }

    /// <summary>A CI platform reports a login such as <c>ann</c>. If no user has that name, it probably means ann@example.com.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<IEnumerable<Principal>> FindNamesakesAsync(Principal login, CancellationToken token)
    {
        if (!login.IsUser || login.Name.Contains('@', StringComparison.Ordinal) || await members.IsKnownAsync(login, token))
            return [];
        var found = await members.SearchPeopleAsync(login.Name + "@", MaxMembers, token);
        return found.SelectMany(member => member.Names).Where(name => name.HasLogin(login));
    }

    /// <summary>An erasure leaves nothing but the sign-out.</summary>
    private async Task<bool> WasErasedAsync(Principal user, CancellationToken token) =>
        await persons.ReadAsync(new PersonQuery(user), token) is { Person: null, Permissions.IsSignedOut: true };

    private static Caller CallerOf(Member member) => member.IsInvited ? member.ToCaller() with { Roles = Roles.None } : member.ToCaller();
}
