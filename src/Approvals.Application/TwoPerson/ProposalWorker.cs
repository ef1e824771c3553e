using Approvals.Application.Accounts;
using Approvals.Application.Cluster;
using Approvals.Application.Commands;
using Approvals.Application.Idempotency;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Application.People;
using Approvals.Application.PersonalData;
using Approvals.Application.Protection;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.TwoPerson;

/// <summary>
/// Applies the approved changes that people proposed in person, and cancels the proposals whose target has ended. It runs on the node
/// that hosts shard 0. An approval is used up together with its change, so neither a second node nor a restart applies it twice.
/// </summary>
public sealed class ProposalWorker(
    TwoPersonOptions options, IProposalStore store, ProposalApplier applier, IApprovalReader reader, ApprovalCommandService commands,
    IMembershipReader members, ICollectedDecisions collected, IShards shards, DatabaseClock clock, Readiness readiness,
    BackgroundLoop loop, TimeProvider time, ILogger<ProposalWorker> log)
    : BackgroundService
{
    private const string TargetEnded = "The request that this change is about has already ended.";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly Caller Server = new(ServerNames.Server, [], Roles.Operator);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!options.IsEnabled)
            return;
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        await loop.RunAsync(nameof(ProposalWorker), RepeatAsync, stoppingToken);
    }

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(time.Align(Interval), time, cancellationToken);
            if (!shards.Hosted.Contains((short)0))
                continue;
            foreach (var id in await store.ListDueAsync(options.ValidFor, cancellationToken))
                await TryFinishAsync(id, cancellationToken);
        }
    }

    /// <summary>A proposal that fails does not stop the others. It is tried again if the failure is temporary.</summary>
    private async Task TryFinishAsync(Guid id, CancellationToken cancellationToken)
    {
        try
        {
            await FinishAsync(id, cancellationToken);
        }
        catch (Exception failure) when (failure is JournalException or OlderVersionException)
        {
            log.LogWarning("Administration request {Id} could not be processed yet: {Reason}", id, failure.Message);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            log.LogError(failure, "Administration request {Id} could not be applied", id);
            await store.FinishAsync(id, "An internal error occurred. The server's log has the details.", cancellationToken);
        }
    }

    private async Task FinishAsync(Guid id, CancellationToken cancellationToken)
    {
        var proposal = await reader.FindAsync(id, cancellationToken);
        if (proposal is not null && await IsOpenExemptionAsync(proposal, cancellationToken))
            return;
        if (proposal is Approval.Pending)
            proposal = (await commands.SendAsync(id, new ApprovalCommand.Cancel(Server, TargetEnded), cancellationToken)).Approval;
        var state = (await store.FindAsync(id, cancellationToken))!;
        string? error = null;
        if (clock.StatusOf(proposal!) == EffectiveStatus.Approved && !state.IsUsedUp)
            error = state.AppliesItself ? await ApplyAsync(proposal!, cancellationToken) : state.AppliedAt is null ? TargetEnded : null;
        // Collecting updates the messages about the request.
        if (await store.FindAsync(id, cancellationToken) is { AppliedAt: not null })
            await collected.CollectAsync(id, nameof(ProposalWorker), cancellationToken);
        await store.FinishAsync(id, error, cancellationToken);
    }

    /// <summary>The store reports that a decided target has ended, but a frozen approval still waits for its exemption.</summary>
    private async Task<bool> IsOpenExemptionAsync(Approval proposal, CancellationToken cancellationToken)
    {
        if (ProtectedCallJson.Read(proposal) is not ProtectedCall.Exempt exempt)
            return false;
        if (await reader.FindAsync(exempt.Target, cancellationToken) is not { } target)
            return false;
        if (clock.ViewOf(target) is { Hold: null, StartHold: null })
            return false;
        if (proposal is Approval.Pending)
            return true;
        return clock.StatusOf(proposal) == EffectiveStatus.Approved
            && await store.FindAsync(proposal.Id, cancellationToken) is { AppliesItself: false, AppliedAt: null };
    }

    /// <returns>Why the change was not applied; null on success.</returns>
    private async Task<string?> ApplyAsync(Approval proposal, CancellationToken cancellationToken)
    {
        var found = await members.FindAsync([proposal.Request.Requester], cancellationToken);
        if (found.Values.FirstOrDefault() is not { IsInvited: false, IsStale: false } member || !member.Roles.HasFlag(Roles.Operator))
            return "The server could not confirm that the proposer still has the operator role.";
        var proposer = member.ToCaller() with { Channel = Channel.Web, Applying = new AppliedProposal(proposal.Id, IsAutomatic: true) };
        try
        {
            await applier.ApplyAsync(proposal.Id, proposer, cancellationToken);
            return await store.FindAsync(proposal.Id, cancellationToken) is { AppliedAt: null } ? "The change is already in effect." : null;
        }
        catch (ProposalRefusedException refused) when (refused.Refusal.Code == RefusalCode.AlreadyRedeemed)
        {
            return null;
        }
        catch (Exception refused) when (refused is ProposalRefusedException or SelfErasureException)
        {
            return refused.Message;
        }
        catch (AccountMailException failure)
        {
            return $"The link could not be emailed, and was revoked: {failure.Message}";
        }
    }
}
