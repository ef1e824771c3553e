using Approvals.Application.Commands;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Application.PersonalData;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.TwoPerson;

/// <summary>
/// Erases the administration requests that propose an erasure or are about an erased request, because they quote the erased data. It
/// does not matter who or what erased that request. Every node does this, and a second erasure changes nothing.
/// </summary>
public sealed class ProposalCleanup(
    IProposalStore store, IApprovalReader reader, IPersonalDataStore personalData, ApprovalCommandService commands,
    TwoPersonOptions options, DatabaseClock clock, Readiness readiness, BackgroundLoop loop, TimeProvider time,
    LegalHold hold, ILogger<ProposalCleanup> log)
    : BackgroundService
{
    private const string TargetErased = "The request that this change is about has been erased.";
    private const string NotValid = "This request for an erasure can no longer be applied.";
    private const int OutboxChecks = 100;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan OutboxPause = TimeSpan.FromMilliseconds(50);
    private static readonly Caller Server = new(ApprovalRetention.Actor, [], Roles.Operator);

    /// <summary>A request that cannot be erased does not stop the others, and is tried again in the next round.</summary>
    public async Task EraseLapsedAsync(CancellationToken cancellationToken)
    {
        foreach (var erasable in await store.ListErasableAsync(cancellationToken))
        {
            try
            {
                await EraseIfDueAsync(erasable, cancellationToken);
            }
            catch (JournalException failure)
            {
                log.LogWarning("Administration request {Id} could not be erased yet: {Reason}", erasable.Id, failure.Message);
            }
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        await loop.RunAsync(nameof(ProposalCleanup), RepeatAsync, stoppingToken);
    }

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(Interval, time, cancellationToken);
            await EraseLapsedAsync(cancellationToken);
        }
    }

    private async Task EraseIfDueAsync(ErasableProposal erasable, CancellationToken cancellationToken)
    {
        var id = erasable.Id;
        var request = await reader.FindAsync(id, cancellationToken);
        // Its change can no longer have an effect, and a pending request cannot be erased.
        if (request is Approval.Pending && erasable.IsTargetErased)
            request = (await commands.SendAsync(id, new ApprovalCommand.Cancel(Server, TargetErased), cancellationToken)).Approval;
        if (request is not Approval.Decided decided || !IsDue(decided, erasable) || hold.EndOf(decided) is not null)
            return;
        if (!await WaitForOutboxAsync(id, cancellationToken))
            return;

        var names = await ErasedNamesAsync(decided, cancellationToken);
        // The lists are also cleared first, because after a failure the erased request no longer says whose names to remove.
        await RemoveFromListsAsync(names, id, cancellationToken);
        var erase = new ApprovalCommand.Erase(Server, erasable.IsTargetErased ? TargetErased : NotValid);
        foreach (var command in names.Select(name => erase with { Person = name }).DefaultIfEmpty(erase))
        {
            if ((await commands.EraseExpiredAsync(id, command, cancellationToken)).Refusal is { } refusal)
                throw new InvalidOperationException($"Approval {id} was not erased: {refusal.Detail}");
        }

        await RemoveFromListsAsync(names, id, cancellationToken);
        await store.FinishErasureAsync(id, cancellationToken);
    }

    /// <summary>An approved erasure stays while it can be repeated. A refused one stays a day, so its proposer can read why.</summary>
    private bool IsDue(Approval.Decided request, ErasableProposal erasable) => clock.StatusOf(request) == EffectiveStatus.Approved
        ? !erasable.IsErasure
        : erasable.IsTargetErased || clock.HasLapsed(request) || (clock.IsKnown && request.Decision.At + options.ValidFor <= clock.Now);

    /// <summary>Deliveries that are planned after the erasure would name the person again.</summary>
    /// <returns>False if some are still to be planned.</returns>
    private async Task<bool> WaitForOutboxAsync(Guid id, CancellationToken cancellationToken)
    {
        for (var check = 0; check < OutboxChecks; check++)
        {
            if (!await personalData.HasOutboxAsync(id, cancellationToken))
                return true;
            await Task.Delay(OutboxPause, time, cancellationToken);
        }

        return false;
    }

    /// <summary>The names of the person whom this request has erased. That person can also be one of its approvers.</summary>
    private async Task<IReadOnlyList<Principal>> ErasedNamesAsync(Approval request, CancellationToken cancellationToken)
    {
        if (ProposedChange.FromContext(request.Request.Context)?.Main is not { Type: AdminChain.ErasureType } change
            || await store.FindAsync(request.Id, cancellationToken) is not { AppliedAt: not null })
            return [];
        return change.Person?.Names ?? [Principal.Parse(change.Subject)];
    }

    private async Task RemoveFromListsAsync(IReadOnlyList<Principal> names, Guid id, CancellationToken cancellationToken)
    {
        foreach (var name in names)
            await personalData.RemoveFromListsAsync(name, id, cancellationToken);
    }
}
