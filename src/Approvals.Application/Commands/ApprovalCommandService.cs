using Approvals.Application.Allowances;
using Approvals.Application.Deliveries;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Conditions;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.People;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Commands;

/// <summary>
/// Carries out what people and programs want to do with approvals, whichever way they come: API, page, batch, link in a mail, Slack, MCP. Each of these only reads
/// its request and shows the result, whose words are those of <see cref="Refusal"/>.
/// </summary>
/// <remarks>All methods throw what <see cref="IApprovalGateway.AskAsync"/> throws, unless they say otherwise.</remarks>
public sealed class ApprovalCommandService(
    IApprovalGateway gateway, IApprovalReader reader, IJournal journal, IDeliveryLog deliveries, ICollectedDecisions collected, AllowanceService allowances, PersonDirectory people,
    MinimumPolicy minimum, ICurrentPolicies policies, DatabaseClock clock, WaitingRequestApprover waiting)
{
    /// <summary>Asks for a decision.</summary>
    /// <param name="admission">What <see cref="AdmissionService"/> says of the request.</param>
    /// <param name="untilCollected">Whether the key, which is then there, asks anew once the decision was collected.</param>
    /// <param name="traceParent">That of the <see cref="ApprovalRequest"/>.</param>
    public async Task<CommandResult> CreateAsync(
        Caller caller, Admission admission, IdempotencyKey? key, bool untilCollected, string? traceParent, CancellationToken cancellationToken)
    {
        if (admission.Request is not { } request)
            return await FindEarlierAsync(caller, key, untilCollected, cancellationToken) ?? new CommandResult(null, admission.Refusal ?? Refusal.Invalid(admission.Errors), Changed: false);
        var id = gateway.NewId();
        if (untilCollected)
        {
            id = await collected.FindOpenAsync(key!.Scope, id, cancellationToken);
            // The key that was sent would belong to its first request for ever, so each request gets one of its own.
            key = new IdempotencyKey(ScopeOf(id), ScopeOf(id), key.BodyHash);
        }

        var create = new ApprovalCommand.Create(caller, minimum.Restrict(request) with { TraceParent = traceParent }, minimum) { Key = key, PolicyChanges = admission.PolicyChanges };
        var result = await SendAsync(id, create, cancellationToken);
        // The database refuses a create that asks people for what they allow already, so that all others cost no look for allowances.
        if (result.Refusal == Refusal.JudgedBefore && create.Request.Allowance is not null)
            result = await CreateWithAllowanceAsync(id, create, cancellationToken);

        // Keys belong to names, so this one may have led to the request of somebody who had the name before.
        return result is { Changed: false, Approval: { } found } && caller.Person is not null && !found.IsRequester(caller)
            ? new CommandResult(null, new Refusal(RefusalCode.IdempotencyKeyReused, "This Idempotency-Key was already used by a previous owner of your user name. Use a new key."), Changed: false)
            : await UnexpiredAsync(result, untilCollected, cancellationToken);
    }

    /// <summary>Votes, retracts a vote, delegates, comments, reminds, cancels, overrides or erases. The approval's entity checks the caller's rights.</summary>
    /// <returns>Without the approval if the caller may not see it.</returns>
    public async Task<CommandResult> SendAsync(Guid id, ApprovalCommand command, CancellationToken cancellationToken)
    {
        // Only here, because a person who is named in another way must not be taken for somebody else in any channel.
        if (command is ApprovalCommand.Delegate { ToPerson: null } delegation)
            command = delegation with { ToPerson = await people.FindAsync(delegation.To, cancellationToken) };
        if (command is ApprovalCommand.Replace replacement)
        {
            command = replacement with
            {
                FromPerson = await people.FindAsync(replacement.From, cancellationToken),
                ToPerson = await people.FindAsync(replacement.To, cancellationToken),
                Minimum = minimum,
            };
        }

        var result = await gateway.AskAsync(id, command, cancellationToken);
        // Also after a repeated command: if a node ended between the two steps, the repeat erases the texts of the deliveries.
        if (command is ApprovalCommand.Erase && result.Refusal is null)
            await deliveries.EraseTextsAsync(id, CancellationToken.None);
        // A retried vote also takes this path, so it completes the work of a node that stopped after the commit.
        if (command is ApprovalCommand.CastVote { Allowance: not null } && result is { Refusal: null, Approval: Approval.Decided granting })
            return result with { Approval = await waiting.ApproveAsync(granting) };
        return result.Refusal is { Code: RefusalCode.NotFound } ? result with { Approval = null } : result;
    }

    /// <summary>Votes on several approvals at once. Each vote has its own result, so one that is refused or fails does not affect the others.</summary>
    /// <returns>In the order of the votes.</returns>
    public Task<BatchedVote[]> SendAllAsync(IEnumerable<(Guid Id, ApprovalCommand.CastVote Vote)> votes, CancellationToken cancellationToken) =>
        Task.WhenAll(votes.Select(async entry =>
        {
            try
            {
                return new BatchedVote(entry.Id, await SendAsync(entry.Id, entry.Vote, cancellationToken), null);
            }
            catch (JournalException failure)
            {
                return new BatchedVote(entry.Id, null, failure);
            }
        }));

    /// <summary>Hands a decision over to one run of the program that asked, so that no other run does again what was approved.</summary>
    /// <param name="collector">The same for each repeat of one call; null when the call is not repeated.</param>
    public async Task<CommandResult> CollectAsync(Guid id, Caller caller, string? collector, CancellationToken cancellationToken)
    {
        var approval = await reader.FindAsync(id, caller, cancellationToken);
        var refusal = approval switch
        {
            null => Refusal.NotFound,
            _ when !approval.IsRequester(caller) => new Refusal(RefusalCode.Forbidden, "Only the requester can collect the decision."),
            Approval.Pending => new Refusal(RefusalCode.NotDecided, "The request is still pending. Wait for the decision and try again."),
            Approval.Decided decided when clock.HasReached(decided.ValidUntil) => Refusal.Expired(decided),
            _ when await collected.CollectAsync(id, collector ?? Guid.NewGuid().ToString("N"), cancellationToken) => null,
            _ => new Refusal(RefusalCode.AlreadyCollected, "An earlier run already collected this decision. Create a new request for this run."),
        };
        return new CommandResult(approval, refusal, Changed: refusal is null);
    }

    /// <summary>Whether the caller has asked this with the same key and body before, so that a repeat asks nobody anew.</summary>
    /// <param name="untilCollected">As for <see cref="CreateAsync"/>.</param>
    public async Task<bool> IsKnownAsync(Caller caller, IdempotencyKey? key, bool untilCollected, CancellationToken cancellationToken) =>
        await FindEarlierAsync(caller, key, untilCollected, cancellationToken) is not null;

    /// <summary>Whether a rule or an allowance would approve the request now, so that it asks nobody.</summary>
    public async Task<bool> NeedsNobodyAsync(ApprovalRequest request, CancellationToken cancellationToken) =>
        (request.AutoApprove is { } condition && ConditionEvaluator.Evaluate(condition, request.Context).Held) || await allowances.CoversAsync(request, cancellationToken);

    /// <summary>Continues a create that the database refused, either because an allowance may cover it or because a policy changed.</summary>
    /// <returns><see cref="Refusal.JudgedBefore"/> if the request must be admitted again.</returns>
    private async Task<CommandResult> CreateWithAllowanceAsync(Guid id, ApprovalCommand.Create create, CancellationToken cancellationToken)
    {
        // A request admitted under outdated policies must not take a use: it may be refused, approved automatically, or exist already.
        if ((await policies.CurrentAsync()).Changes != create.PolicyChanges)
            return new CommandResult(null, Refusal.JudgedBefore, Changed: false);
        if (await allowances.UseAsync(id, create, cancellationToken) is not var (chosen, allowance))
            return await SendAsync(id, create with { AsksPeople = true }, cancellationToken);

        var covered = create with { Allowance = allowance };
        while (true)
        {
            // The use is counted, so the approval is created even if the caller disconnects.
            var result = await SendAsync(chosen, covered, CancellationToken.None);
            if (result.Refusal != Refusal.JudgedBefore)
                return result;
            // The admission was confirmed after the request arrived, so a later change to another policy does not affect it. Admitting it again would lose the use.
            var current = await policies.CurrentAsync();
            if (current.Changes == covered.PolicyChanges || !current.IsInForce(covered.Request.Policy!))
                return result;
            covered = covered with { PolicyChanges = current.Changes };
        }
    }

    private static string ScopeOf(Guid id) => $"{id:N}";

    /// <summary>
    /// Finds what the caller has asked with the same key and body before. That is the answer also when the policies have changed since, because the caller may
    /// not have got the first one.
    /// </summary>
    private async Task<CommandResult?> FindEarlierAsync(Caller caller, IdempotencyKey? key, bool untilCollected, CancellationToken cancellationToken)
    {
        if (key is null || !caller.Is(Roles.Requester))
            return null;
        var id = untilCollected ? await collected.FindOpenAsync(key.Scope, gateway.NewId(), cancellationToken) : (await journal.FindByKeyAsync(caller.Name.Text, key.Text, cancellationToken))?.Id;
        return id is { } known && await reader.FindAsync(known, caller, cancellationToken) is { } approval
            && (caller.Person is null || approval.IsRequester(caller)) && approval.Keys.Contains(new IdempotencyRecord(untilCollected ? ScopeOf(known) : key.Scope, key.BodyHash))
            ? await UnexpiredAsync(new CommandResult(approval, null, Changed: false), untilCollected, cancellationToken)
            : null;
    }

    /// <summary>A key must not lead to an approval that counts no more, because a new run would take it for its own.</summary>
    private async Task<CommandResult> UnexpiredAsync(CommandResult result, bool untilCollected, CancellationToken cancellationToken)
    {
        if (result is not { Changed: false, Approval: Approval.Decided decided } || !clock.HasReached(decided.ValidUntil))
            return result;
        // Nobody collects it any more, so the key would find it for ever.
        if (untilCollected)
            await collected.CollectAsync(decided.Id, "expired", cancellationToken);
        return new CommandResult(null, Refusal.Expired(decided), Changed: false);
    }
}
