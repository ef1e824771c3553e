using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Application.Stranding;

/// <summary>Prevents an approval by timeout if the open stage had known voters, and none of them could have objected.</summary>
public sealed class SilenceCheck(
    StrandedRequests requests, IMembershipReader members, IDepartures departures, IApiKeyStore keys, ServerAvailability server)
    : ISilenceCheck
{
    private const int MaxMembers = 50;
    private const string Reason = "The timeout did not approve this request, because its approvers were deactivated or had no access.";

    /// <summary>An approver whose objection has failed needs time to send it again.</summary>
    private static readonly TimeSpan TimeToRetry = TimeSpan.FromMinutes(1);

    public async Task<string?> FindObstacleAsync(Approval approval, CancellationToken cancellationToken)
    {
        var lastChance = new[] { approval.Deadline - TimeToRetry, approval.CreatedAt }.Max()!.Value;
        if (!await server.WasUninterruptedAsync(lastChance, cancellationToken))
            return Objections.ServerWasUnavailable;
        if (await departures.MayHaveLostObjectionsAsync(approval.CreatedAt, cancellationToken))
            return "The timeout did not approve this request, because a restore of the database may have lost an objection.";
        var known = await CloseGroupsAsync(approval, await requests.FindVotersAsync(approval, cancellationToken), cancellationToken);
        var disregarded = await FindDisregardedAsync(approval, known, cancellationToken);
        if (Objections.WerePossible(approval, known, disregarded))
            return null;
        var hasDisregardedVoters = Objections.WerePossible(approval, known, []);
        return hasDisregardedVoters || await HadVotersAsync(approval, known, cancellationToken) ? Reason : null;
    }

    /// <summary>The users whose silence means nothing, although they are active.</summary>
    private async Task<List<Principal>> FindDisregardedAsync(Approval approval, KnownVoters known, CancellationToken cancellationToken)
    {
        var users = await members.FindAsync(known.People.Select(voter => voter.Self).Where(name => name.IsUser), cancellationToken);
        List<Principal> disregarded =
        [
            .. users.Values.Where(member => member.IsInvited).Select(member => member.Name),
            .. await departures.DeactivatedSinceAsync(Objections.OpenSince(approval), cancellationToken),
        ];
        // An approver who cannot approve alone must not be able to do so by deactivating the others.
        var rules = approval.OpenStage.Rules;
        List<Principal>? asked = rules.Any(rule => rule.IsAnyone) ? null : [.. Objections.AskedIn(approval)];
        if (rules.Sum(rule => rule.Min) > 1)
            disregarded.AddRange(await departures.DeactivatorsOfAsync(asked, cancellationToken));
        return disregarded;
    }

    /// <summary>A group that has lost a member has only its known members, even if a token could claim it.</summary>
    private async Task<KnownVoters> CloseGroupsAsync(Approval approval, KnownVoters known, CancellationToken cancellationToken)
    {
        List<Principal?> open = [.. Objections.AskedIn(approval).Where(name => name.Kind == PrincipalKind.Group).Except(known.Complete)];
        if (!known.HasEveryApprover && approval.OpenStage.Rules.Any(rule => rule.IsAnyone))
            open.Add(null);
        foreach (var group in open)
        {
            if (!await departures.HasFormerMemberAsync(group, cancellationToken)
                || await members.FindAllMembersAsync(group, MaxMembers, cancellationToken) is not { } remaining)
                continue;
            known = known with { People = [.. known.People, .. remaining.Select(member => member.ToCaller())] };
            known = group is null
                ? known with { HasEveryApprover = true }
                : known with { Complete = known.Complete.Append(group).ToHashSet() };
        }

        return known;
    }

    /// <summary>A stage that asks only for names that never existed has no known voters.</summary>
    private async Task<bool> HadVotersAsync(Approval approval, KnownVoters known, CancellationToken cancellationToken)
    {
        foreach (var name in Objections.AskedIn(approval))
        {
            if (known.People.Any(voter => voter.Self == name) || await members.IsKnownAsync(name, cancellationToken))
                return true;
            if (name.Kind == PrincipalKind.Service && await keys.OfServiceAsync(name.Name, cancellationToken) is [_, ..])
                return true;
            if (name.Kind == PrincipalKind.Group && await departures.HasFormerMemberAsync(name, cancellationToken))
                return true;
        }

        return approval.OpenStage.Rules.Any(rule => rule.IsAnyone) && await departures.HasFormerMemberAsync(null, cancellationToken);
    }
}
