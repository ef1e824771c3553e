using Approvals.Application.Commands;
using Approvals.Application.Gateway;
using Approvals.Application.Idempotency;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Participants;

namespace Approvals.Application.Starting;

/// <summary>Sends starts to the entities, for every entry point. Nothing here waits.</summary>
/// <remarks>All methods throw what <see cref="IApprovalGateway.AskAsync"/> throws.</remarks>
public sealed class ActionStarter(IApprovalGateway gateway, IApprovalReader reader, ICollectedDecisions collected, StartCheck check)
{
    /// <summary>A run for a caller that has sent no key, and therefore cannot repeat its call.</summary>
    public static string NewRun() => Guid.NewGuid().ToString("N");

    /// <returns>Without a refusal only if the action may start now. Without the approval if the caller may not see it.</returns>
    public async Task<CommandResult> StartAsync(Guid id, ApprovalCommand.Start command, CancellationToken cancellationToken)
    {
        // An entity executes every command that it receives, so this is the last moment at which a disconnect uses up nothing.
        cancellationToken.ThrowIfCancellationRequested();
        var result = await gateway.AskAsync(id, command, cancellationToken);
        if (result.Refusal?.Code == RefusalCode.NotFound)
            return result with { Approval = null };
        if (result.Refusal is not null)
            return await result.WithStoredFactsAsync(reader, cancellationToken);
        return command.LeavesUnclaimed ? await CheckRestoreAsync(result, cancellationToken) : result.WithFreezesConfirmed();
    }

    /// <summary>Starts an approved action, or collects a rejection or cancellation, so that its idempotency key becomes free.</summary>
    public async Task<CommandResult> CollectAsync(Guid id, ApprovalCommand.Start command, CancellationToken cancellationToken)
    {
        var result = await StartAsync(id, command with { IsCollection = true }, cancellationToken);
        if (result.Approval is Approval.Decided { Decision.Outcome: not Outcome.Approved } refused && refused.IsRequester(command.Caller))
        {
            var isFirst = await collected.CollectAsync(id, command.Run, cancellationToken);
            return new CommandResult(refused, isFirst ? null : Refusal.AlreadyCollected, Changed: isFirst);
        }

        return result with { Refusal = result.Refusal?.WithRevocationAsExpiry() };
    }

    /// <summary>Only the commit of a claim checks for an incomplete restore that the entity has not seen.</summary>
    private async Task<CommandResult> CheckRestoreAsync(CommandResult started, CancellationToken cancellationToken)
    {
        var current = await started.WithStoredFactsAsync(reader, cancellationToken);
        if (current.Approval is Approval.Decided { RestoredAt: not null } restored)
            return current with { Refusal = check.Judge(restored).Refusal };
        return current.WithFreezesConfirmed();
    }
}
