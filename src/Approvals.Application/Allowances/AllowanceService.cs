using Approvals.Application.Gateway;
using Approvals.Application.NamedPolicies;
using Approvals.Application.People;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Creation;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Allowances;

/// <summary>What people allow when they approve: finds it for a new request and counts the use, and lists what is in force.</summary>
public sealed class AllowanceService(
    IAllowances allowances, IApprovalGateway gateway, IStandingRights rights, ICurrentPolicies policies, PersonDirectory people,
    MinimumPolicy minimum, AllowanceWithdrawal? withdrawal = null)
{
    /// <summary>
    /// Counts a use for a request that asks nobody then. The use is committed before the approval is created, because after a crash in between a use that is missing is better than one
    /// too many. A repeat of the request finds it by the key, and with it the id that the approval was to have.
    /// </summary>
    /// <param name="id">The id that the approval will have, unless an earlier attempt chose one.</param>
    /// <returns>The id and the allowance; null if people have to decide.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer. Whether a use was counted is unknown.</exception>
    public async Task<(Guid Id, AllowanceReference Allowance)?> UseAsync(Guid id, ApprovalCommand.Create create, CancellationToken cancellationToken)
    {
        if (create.Request.NotBefore is not null)
            return null;
        if (CoveredCall.Of(create.Request) is not { } call || !CallTarget.IsComparable(create.Request))
            return null;
        var command = await CommandForAsync(create.Request, create.Caller, id, call, cancellationToken).ConfigureAwait(false);
        var candidates = await allowances.CoveringAsync(call, create.Key?.Scope, cancellationToken).ConfigureAwait(false);
        // The entity compares the targets too. This filter saves the commands that it would refuse.
        foreach (var approval in candidates.Where(candidate => CallTarget.Of(candidate.Request) == command.Target))
        {
            // An entity that was loaded before the restore was recorded does not know about it.
            if (approval.RestoredAt is not null)
            {
                await EndAsync(approval, AllowanceEnd.Restore, cancellationToken).ConfigureAwait(false);
                continue;
            }

            var use = command with { Key = create.Key, WithoutSay = await WithoutSayAsync(approval, cancellationToken).ConfigureAwait(false) };
            // One that another request has used up meanwhile refuses, and the next one is asked.
            // The command is not canceled with the caller, because it could still commit a use for which no approval would be created.
            cancellationToken.ThrowIfCancellationRequested();
            if (await gateway.AskAsync(approval.Id, use, CancellationToken.None).ConfigureAwait(false) is { Refusal: null, Approval: Approval.Decided { Allowance: { } allowance } after })
                return (allowance.UseFor(id, create.Key?.Scope)!.Approval, new AllowanceReference(after.Id, after.Decision.By));
        }

        return null;
    }

    /// <summary>Whether <see cref="UseAsync"/> would find an allowance now, by the same rules. Another request may take its last use first.</summary>
    public Task<bool> CoversAsync(ApprovalRequest request, CancellationToken cancellationToken) => CoversAsync(request, null, cancellationToken);

    /// <inheritdoc cref="CoversAsync(ApprovalRequest, CancellationToken)"/>
    internal async Task<bool> CoversAsync(ApprovalRequest request, Caller? requester, CancellationToken cancellationToken)
    {
        if (request.NotBefore is not null || CoveredCall.Of(minimum.Restrict(request)) is not { } call)
            return false;
        var command = await CommandForAsync(request, requester, Guid.Empty, call, cancellationToken).ConfigureAwait(false);
        foreach (var approval in await allowances.CoveringAsync(call, null, cancellationToken).ConfigureAwait(false))
        {
            var use = command with { WithoutSay = await WithoutSayAsync(approval, cancellationToken).ConfigureAwait(false) };
            // The database has compared its time with the end already.
            if (Decider.Decide(approval.Id, approval, use, approval.UpdatedAt).Refusal is null)
                return true;
        }

        return false;
    }

    /// <summary>Ends everything that a requester is allowed.</summary>
    /// <param name="caller">An operator.</param>
    /// <returns>How many allowances were in force.</returns>
    public async Task<int> EndAllOfAsync(Principal requester, Caller caller, CancellationToken cancellationToken)
    {
        for (var count = 0; ;)
        {
            var open = (await allowances.OfAsync(requester, cancellationToken).ConfigureAwait(false)).Where(approval => approval.Request.Requester == requester && approval.Allowance!.Ended is null).ToList();
            if (open.Count == 0)
                return count;
            var end = new ApprovalCommand.EndAllowance(caller);
            var ended = await Task.WhenAll(open.Select(approval => SendAsync(approval.Id, end, cancellationToken))).ConfigureAwait(false);
            count += ended.Count(result => result.Changed);
            if (ended.Any(result => result.Refusal is not null))
                return count;
        }
    }

    /// <summary>The approvals whose allowances are in force and that a person granted or asks under.</summary>
    /// <remarks>A workload token gets only the approvals of its own run.</remarks>
    public async Task<IReadOnlyList<Approval.Decided>> InForceAsync(Caller caller, CancellationToken cancellationToken)
    {
        var found = new List<Approval.Decided>();
        foreach (var name in caller.Person?.NamesNow ?? [caller.Self])
            found.AddRange(await allowances.OfAsync(name, cancellationToken).ConfigureAwait(false));
        var own = found.DistinctBy(approval => approval.Id).Where(approval => caller.Run is null || approval.IsRequester(caller));
        return await SelectInForceAsync(own, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// True if the allowance applies until it expires. A changed policy or a lost permission counts before the end is recorded.
    /// </summary>
    public Task<bool> IsInForceAsync(Approval approval, CancellationToken cancellationToken) =>
        IsInForceAsync(approval, [], cancellationToken);

    /// <summary>Selects the allowances that are in force, and reads the permissions of each granter once.</summary>
    internal async Task<IReadOnlyList<Approval.Decided>> SelectInForceAsync(
        IEnumerable<Approval.Decided> approvals, CancellationToken cancellationToken)
    {
        var known = new Dictionary<Principal, KnownRights?>();
        var inForce = new List<Approval.Decided>();
        foreach (var approval in approvals)
        {
            if (await IsInForceAsync(approval, known, cancellationToken).ConfigureAwait(false))
                inForce.Add(approval);
        }

        return inForce;
    }

    /// <summary>Ends those of these allowances that somebody has granted who may not decide any more.</summary>
    public async Task EndWithoutSayAsync(IEnumerable<Approval> approvals, CancellationToken cancellationToken)
    {
        var known = new Dictionary<Principal, KnownRights?>();
        foreach (var approval in approvals)
        {
            if ((await WithoutSayAsync(approval, known, cancellationToken).ConfigureAwait(false)).Count > 0)
                await EndAsync(approval, AllowanceEnd.Rights, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Ends an allowance for a reason that is nobody's act. The command needs a caller, but the event names nobody.</summary>
    internal Task EndAsync(Approval approval, AllowanceEnd reason, CancellationToken cancellationToken)
    {
        var caller = new Caller(approval.Request.Requester, [], Roles.Operator);
        return SendAsync(approval.Id, new ApprovalCommand.EndAllowance(caller, reason), cancellationToken);
    }

    /// <summary>
    /// Ends what was allowed under other versions of a policy. No request is covered by it any more, because each is made under the newest version; this says so to whoever looks.
    /// </summary>
    /// <param name="caller">The operator who changed the policy.</param>
    public async Task EndOutdatedAsync(string policy, Caller caller, CancellationToken cancellationToken)
    {
        var version = (await policies.CurrentAsync().ConfigureAwait(false)).Find(policy) is { IsDeleted: false } newest ? newest.Version : 0;
        while (await allowances.OutdatedAsync(policy, version, cancellationToken).ConfigureAwait(false) is { Count: > 0 } outdated)
        {
            var end = new ApprovalCommand.EndAllowance(caller, AllowanceEnd.Policy);
            var ended = await Task.WhenAll(outdated.Select(approval => SendAsync(approval.Id, end, cancellationToken)))
                .ConfigureAwait(false);
            if (ended.Any(result => result.Refusal is not null))
                return;
        }
    }

    /// <summary>The command that counts a use for a pending request; null if the minimum policy or a required input rules out any allowance.</summary>
    internal async Task<ApprovalCommand.UseAllowance?> UseForAsync(Approval.Pending waiting, CancellationToken cancellationToken)
    {
        var request = minimum.Restrict(waiting.Request);
        if (CoveredCall.Of(request) is not { } call || minimum.Violation(request) is not null)
            return null;
        return await CommandForAsync(request, null, waiting.Id, call, cancellationToken).ConfigureAwait(false);
    }

    private async Task<bool> IsInForceAsync(
        Approval approval, Dictionary<Principal, KnownRights?> known, CancellationToken cancellationToken) =>
        approval is Approval.Decided { RestoredAt: null, Allowance: { Ended: null, Left: > 0 } }
        && !minimum.ForbidsAllowances(approval.Request)
        && (await policies.CurrentAsync().ConfigureAwait(false)).IsInForce(approval.Request.Policy!)
        && (await WithoutSayAsync(approval, known, cancellationToken).ConfigureAwait(false)).Count == 0;

    private async Task<CommandResult> SendAsync(Guid id, ApprovalCommand.EndAllowance end, CancellationToken cancellationToken)
    {
        var result = await gateway.AskAsync(id, end, cancellationToken).ConfigureAwait(false);
        if (withdrawal is not null)
            await withdrawal.ReturnRequestsAsync(result, cancellationToken).ConfigureAwait(false);
        return result;
    }

    /// <param name="requester">The authenticated requester, if available. Only the requester's credential has all of their aliases.</param>
    private async Task<ApprovalCommand.UseAllowance> CommandForAsync(ApprovalRequest request, Caller? requester, Guid id, string call, CancellationToken cancellationToken)
    {
        IReadOnlyList<Participant> starters = [];
        if (request.StartedBy is { } name)
        {
            var person = requester is { Person: { } own } && requester.Is(name) ? own : await people.FindAsync(name, cancellationToken).ConfigureAwait(false);
            var otherNames = (person?.Names ?? []).Select(held => held.Name).Concat(request.OtherStarters ?? []).Except([name]);
            starters = [Participant.Of(name, person), .. otherNames.Select(other => new Participant(other))];
        }
        else if (request.OtherStarters is { } excluded)
        {
            starters = [.. excluded.Select(other => new Participant(other))];
        }

        // An operator may have given someone a starter's login while the request was waiting.
        foreach (var login in (request.OtherStarters ?? []).Prepend(request.Initiator).OfType<Principal>())
        {
            if (await people.FindLoginOwnerAsync(login, cancellationToken).ConfigureAwait(false) is { } owner)
                starters = [.. starters, Participant.Of(owner, await people.FindAsync(owner, cancellationToken).ConfigureAwait(false))];
        }

        return new(requester ?? new Caller(request.Requester, [], Roles.Requester), id, call) { Target = CallTarget.Of(request), Starters = starters, SkippedStages = request.Routing?.SkippedStages.ToList() };
    }

    private Task<IReadOnlyList<Principal>> WithoutSayAsync(Approval approval, CancellationToken cancellationToken) => WithoutSayAsync(approval, [], cancellationToken);

    /// <param name="known">The rights that were read already. Those that are missing are added.</param>
    private async Task<IReadOnlyList<Principal>> WithoutSayAsync(Approval approval, Dictionary<Principal, KnownRights?> known, CancellationToken cancellationToken)
    {
        foreach (var person in GranterRights.PeopleOf(approval).Where(person => !known.ContainsKey(person)))
            known[person] = await rights.FindNewestAsync(person, cancellationToken).ConfigureAwait(false);
        return GranterRights.WithoutSay(approval, person => known.GetValueOrDefault(person));
    }
}
