using Approvals.Application.People;
using Approvals.Application.Stranding;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;

namespace Approvals.Application.Silence;

/// <summary>Reads the people and services that the open stage of a request asks, including delegates and escalation targets.</summary>
public sealed class AskedApprovers(
    IMembershipReader members, IMembershipStore people, ISilenceStore store, ApproverKeys keys, VoterSources sources)
{
    /// <summary>A request can exclude its requester, its initiator, ten more starters and the owner of its key.</summary>
    private const int MostExcluded = 13;

    private const int MaxConcurrentGroups = 4;

    /// <summary>True if tokens can name groups, and no directory lists their members.</summary>
    public bool HasUnlistedMembers => sources is { AcceptsTokens: true, HasDirectory: false };

    /// <param name="circumstances">The rest of the evidence, which is read concurrently.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<SilenceEvidence> AddToAsync(
        Task<SilenceEvidence> circumstances, Approval approval, FinalPeriod period, CancellationToken cancellationToken)
    {
        var rules = approval.OpenStage.Rules;
        var asked = rules.SelectMany(rule => rule.From)
            .Concat(approval.Request.Escalation.SelectMany(level => level.To))
            .Union(approval.Delegations.Where(delegation => delegation.IsActive).Select(delegation => delegation.To))
            .ToList();
        List<Principal?> groups = [.. asked.Where(name => name.Kind == PrincipalKind.Group)];
        if (rules.Any(rule => rule.IsAnyone))
            groups.Add(null);
        var enough = SilenceRule.MostApprovals(approval.Request) + approval.Votes.Count + approval.Delegations.Count + MostExcluded;

        var namedUsers = members.FindAsync(asked, cancellationToken);
        var groupMembers = ListGroupsAsync(groups, enough, circumstances, period, cancellationToken);
        var services = keys.ReadAsync(period.End, cancellationToken);
        await Task.WhenAll(circumstances, namedUsers, groupMembers, services);

        var evidence = await circumstances;
        var users = await namedUsers;
        List<Member> found = [.. users.Values, .. await groupMembers];
        var hasOpenSignIn = sources.AcceptsTokens;
        var absent = asked.Where(name => !users.ContainsKey(name) && !found.Exists(member => member.Groups.Contains(name)));
        return evidence with
        {
            People = [.. found.Where(CanVote).Select(CallerOf), .. await services],
            HasOpenSignIn = hasOpenSignIn,
            NeverKnown = hasOpenSignIn && approval.Request.Policy is null ? await FindNeverKnownAsync(absent, cancellationToken) : [],
        };
    }

    private static bool CanVote(Member member) => member.CanApprove || member is { IsTrustedApprover: true, IsInvited: false };

    private static Caller CallerOf(Member member) => member.ToCaller() with { Roles = member.Roles | Roles.Approver };

    private async Task<List<Member>> ListGroupsAsync(
        List<Principal?> groups, int enough, Task<SilenceEvidence> circumstances, FinalPeriod period, CancellationToken cancellationToken)
    {
        List<Member> present = [];
        foreach (var batch in groups.Chunk(MaxConcurrentGroups))
        {
            var lists = await Task.WhenAll(batch.Select(group => ListAsync(group, enough, circumstances, period, cancellationToken)));
            present.AddRange(lists.SelectMany(list => list));
        }

        return present;
    }

    /// <summary>Reads a group only until it has enough members whose silence counts.</summary>
    private async Task<List<Member>> ListAsync(
        Principal? group, int enough, Task<SilenceEvidence> circumstances, FinalPeriod period, CancellationToken cancellationToken)
    {
        List<Member> present = [];
        Principal? after = null;
        for (var size = enough; present.Count < enough; size *= 2)
        {
            var page = await members.ListMembersAsync(group, after, size, cancellationToken);
            var evidence = await circumstances;
            present.AddRange(page.Where(member => CanVote(member) && evidence.WasPresent(member.ToCaller(), period)));
            if (page.Count < size)
                break;
            after = page[^1].Name;
        }

        return present;
    }

    private async Task<List<Principal>> FindNeverKnownAsync(IEnumerable<Principal> names, CancellationToken cancellationToken)
    {
        List<Principal> unknown = [];
        foreach (var name in names.Where(name => name.Kind != PrincipalKind.Service))
        {
            if (await members.IsKnownAsync(name, cancellationToken) || await store.IsLoggedAsync(name, cancellationToken))
                continue;
            // An erasure leaves nothing but the sign-out.
            if (!name.IsUser || (await people.LoadAsync([name], cancellationToken))[0].Access.Permissions is null)
                unknown.Add(name);
        }

        return unknown;
    }
}
