using Approvals.Application.People;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Application.Stranding;

/// <summary>
/// Finds pending requests that too few people can vote on. It reads all named users together and each group once, however many requests
/// there are. All methods throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public sealed class StrandedRequests(
    IMembershipReader members, IMembershipStore store, ApproverKeys keys, VoterSources sources, TimeProvider time)
{
    private bool CanKnowGroups => sources.HasDirectory || !sources.HasIdentityProvider;

    /// <summary>Checks the requests that the reader created or initiated, or all of them for an operator.</summary>
    public async Task<IReadOnlyDictionary<Guid, VoterShortage>> FindAsync(
        Caller reader, IEnumerable<Approval> approvals, CancellationToken cancellationToken)
    {
        List<Approval> pending =
        [
            .. approvals.OfType<Approval.Pending>()
                .Where(approval => reader.Is(Roles.Operator) || approval.IsRequester(reader) || approval.IsInitiator(reader)),
        ];
        var roster = await ReadAsync(pending, CanKnowGroups, cancellationToken);
        // Most requests have enough known voters, and need no further reads.
        var suspects = pending.FindAll(approval => roster.ShortageOf(approval, without: null) is not null
            || approval.Delegations.Any(delegation => delegation.IsActive && roster.Names.GetValueOrDefault(delegation.To) is null));
        if (suspects.Count == 0)
            return new Dictionary<Guid, VoterShortage>();
        await AllowForOtherVotersAsync(roster, suspects, cancellationToken);
        return ShortagesOf(suspects, roster, without: null);
    }

    /// <summary>Adds a warning to Approve if that vote would leave a later stage with too few voters.</summary>
    public async Task<AvailableActions> WithWarningAsync(Approval approval, AvailableActions actions, CancellationToken cancellationToken)
    {
        if (approval.Stage + 1 >= approval.Request.Stages.Count || actions.Approve.After is not Approval.Pending after)
            return actions;
        var roster = await ReadAsync([after], CanKnowGroups, cancellationToken);
        if (roster.ShortageOf(after, without: null) is null)
            return actions;
        await AllowForOtherVotersAsync(roster, [after], cancellationToken);
        var known = roster.VotersOf(after, without: null);
        return Reachability.StrandsLaterStage(approval, after, known) ? actions.WithStrandingWarning() : actions;
    }

    /// <summary>The shortages that would exist without a user, if nobody joined whom the server does not know yet.</summary>
    public async Task<IReadOnlyDictionary<Guid, VoterShortage>> FindWithoutAsync(
        Principal user, IReadOnlyList<Approval> approvals, CancellationToken cancellationToken)
    {
        var roster = await ReadAsync(approvals, withGroups: true, cancellationToken);
        await AddServicesAsync(roster, cancellationToken);
        return ShortagesOf(approvals, roster, user);
    }

    private static Dictionary<Guid, VoterShortage> ShortagesOf(
        IEnumerable<Approval> approvals, Roster roster, Principal? without) => approvals
        .Select(approval => (approval.Id, Shortage: roster.ShortageOf(approval, without)))
        .Where(found => found.Shortage is not null)
        .ToDictionary(found => found.Id, found => found.Shortage!);

    /// <summary>Adds the API keys, and removes the names and groups under which an unknown person could vote.</summary>
    private async Task AllowForOtherVotersAsync(Roster roster, List<Approval> approvals, CancellationToken cancellationToken)
    {
        List<Principal> named = [.. approvals.SelectMany(Roster.NamedIn).Distinct()];
        await CheckMissingNamesAsync(roster, named, cancellationToken);
        await RemoveOpenGroupsAsync(roster, named, cancellationToken);
        await AddServicesAsync(roster, cancellationToken);
    }

    private Task<Roster> ReadAsync(IReadOnlyList<Approval> approvals, bool withGroups, CancellationToken cancellationToken) =>
        Roster.ReadAsync(members, approvals, withGroups, cancellationToken, CallerOf);

    /// <summary>Only the roles of a local account are certain. Any other user can present the approver role at the next sign-in.</summary>
    private Caller CallerOf(Member member)
    {
        var caller = member.ToCaller();
        var areRolesKnown = member.Source == PersonSource.Local && sources is { HasIdentityProvider: false, MembersAreApprovers: false };
        return areRolesKnown ? caller : caller with { Roles = caller.Roles | Roles.Approver };
    }

    /// <summary>Distinguishes users who have left from names that someone can still present.</summary>
    private async Task CheckMissingNamesAsync(Roster roster, List<Principal> named, CancellationToken cancellationToken)
    {
        var missing = named.FindAll(name => name.IsUser && roster.Names[name] is null);
        if (missing.Count == 0)
            return;
        foreach (var stored in await store.LoadAsync(missing, cancellationToken))
        {
            if (stored.Access.Person is { IsActive: false } left)
                roster.Names[stored.Name] = new Caller(stored.Name, [], Roles.None) { Person = left };
            // An erasure leaves nothing but the sign-out.
            else if (stored.Access is { Person: null, Permissions.IsSignedOut: true })
                roster.Names[stored.Name] = new Caller(stored.Name, [], Roles.None);
            else if (sources.AcceptsTokens || sources.AcceptsNames)
                roster.Names.Remove(stored.Name);
        }
    }

    /// <summary>Removes the groups that can have members whom the server has not seen.</summary>
    private async Task RemoveOpenGroupsAsync(Roster roster, List<Principal> named, CancellationToken cancellationToken)
    {
        if (sources.MembersAreApprovers || (sources.AcceptsTokens && !(roster.Approvers is [_, ..] approvers && AreLocal(approvers))))
            roster.Approvers = null;
        foreach (var group in named.Where(roster.Groups.ContainsKey))
        {
            var known = roster.Groups[group];
            if (sources.MembersAreApprovers || (sources.AcceptsTokens && !await IsManagedAsync(group, known, cancellationToken)))
                roster.Groups.Remove(group);
        }
    }

    /// <summary>True if the directory or the operators of this server decide who is in the group.</summary>
    private async Task<bool> IsManagedAsync(Principal group, IReadOnlyList<Member> known, CancellationToken cancellationToken) =>
        (await members.FindGroupAsync(group, cancellationToken))?.Source switch
        {
            GroupSource.Scim => sources.HasDirectory,
            GroupSource.Local => AreLocal(known),
            _ => false,
        };

    private bool AreLocal(IReadOnlyList<Member> known) =>
        !sources.HasIdentityProvider && known.All(member => member.Source == PersonSource.Local);

    private async Task AddServicesAsync(Roster roster, CancellationToken cancellationToken) =>
        roster.Services.AddRange(await keys.ReadAsync(time.GetUtcNow(), cancellationToken));
}
