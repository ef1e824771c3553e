using Approvals.Application.Allowances;
using Approvals.Application.Deliveries;
using Approvals.Application.Gateway;
using Approvals.Application.Holds;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Facts.Notices;

namespace Approvals.Application.Commands;

/// <summary>
/// Sends commands on existing approvals for every entry point: API, page, batch, email link, Slack and MCP. An entry point only reads its
/// request and shows the result, in the words of <see cref="Refusal"/>.
/// </summary>
/// <remarks>All methods throw what <see cref="IApprovalGateway.AskAsync"/> throws, unless they say otherwise.</remarks>
public sealed class ApprovalCommandService(
    IApprovalGateway gateway, IApprovalReader reader, CommandResolver resolver, CommandSchemaGuard schema, WaitingRequestApprover waiting,
    IDeliveryLog deliveries, OperatorCommandSender operators, RequestNoticeReader notices, FreezeCache freezes,
    AllowanceWithdrawal withdrawal, DatabaseClock clock)
{
    /// <summary>Sends any command on an existing approval. The approval's entity checks the caller's permissions.</summary>
    /// <returns>Without the approval if the caller may not see it.</returns>
    public async Task<CommandResult> SendAsync(Guid id, ApprovalCommand command, CancellationToken cancellationToken)
    {
        command = await resolver.ResolveAsync(command, cancellationToken);
        (command, var invalid) = await ChangeSuggestions.PrepareAsync(id, command, reader, cancellationToken);
        if (invalid is not null)
            return new CommandResult(null, invalid, Changed: false);
        if (await schema.CheckAsync(id, command, cancellationToken) is { } refused)
            return refused;

        var result = await DispatchAsync(id, command, cancellationToken);
        return await CompleteAsync(id, command, result, cancellationToken);
    }

    /// <summary>Sends the command of a form. An approving vote can be refused with <see cref="ShownNotices.Outdated"/>.</summary>
    /// <param name="shown">Null skips that check.</param>
    public async Task<CommandResult> SendAsync(Guid id, ApprovalCommand command, ShownNotices? shown, CancellationToken cancellationToken)
    {
        if (shown is not null && await ApprovesUnseenAsync(command, shown, cancellationToken))
            return new CommandResult(shown.Current, ShownNotices.Outdated, Changed: false);
        return await SendAsync(id, command, cancellationToken);
    }

    /// <summary>Votes on several approvals concurrently. A vote that is refused or fails does not affect the others.</summary>
    /// <returns>In the order of the votes.</returns>
    public Task<BatchedVote[]> SendAllAsync(IEnumerable<VoteToCast> votes, CancellationToken cancellationToken) =>
        Task.WhenAll(votes.Select(async entry =>
        {
            try
            {
                return new BatchedVote(entry.Id, await SendAsync(entry.Id, entry.Vote, entry.Shown, cancellationToken), null);
            }
            catch (JournalException failure)
            {
                return new BatchedVote(entry.Id, null, failure);
            }
        }));

    /// <summary>Erases a request on the server's own behalf. That needs no second person and is not in the administration log.</summary>
    public async Task<CommandResult> EraseExpiredAsync(Guid id, ApprovalCommand.Erase command, CancellationToken cancellationToken)
    {
        var result = await gateway.AskAsync(id, command, cancellationToken);
        if (result.Refusal is null)
            await deliveries.EraseTextsAsync(id, CancellationToken.None);
        return result;
    }

    /// <summary>An open form misses changes to related requests, and all changes while it is disconnected.</summary>
    private async Task<bool> ApprovesUnseenAsync(ApprovalCommand command, ShownNotices shown, CancellationToken cancellationToken)
    {
        if (command is not ApprovalCommand.CastVote { Verdict: Verdict.Approve } vote)
            return false;
        var current = await notices.ReadAsync(shown.Current, vote.Caller, cancellationToken);
        return NoticeKeys.IsOutdated(shown.Keys, shown.Current, current, clock.HoldOf(shown.Current));
    }

    private Task<CommandResult> DispatchAsync(Guid id, ApprovalCommand command, CancellationToken cancellationToken)
    {
        if (OperatorCommandSender.OperatorOf(command) is { } caller)
            return operators.SendAsync(id, command, caller, cancellationToken);
        return gateway.AskAsync(id, command, cancellationToken);
    }

    /// <summary>Does the work after a commit. A retry does it too, in case a node stopped between the commit and this step.</summary>
    private async ValueTask<CommandResult> CompleteAsync(
        Guid id, ApprovalCommand command, CommandResult result, CancellationToken cancellationToken)
    {
        if (result.Refusal?.Code == RefusalCode.NotFound)
            return result with { Approval = null };

        if (result.Approval is Approval.Pending)
            return result.WithHold(freezes);
        if (command is ApprovalCommand.EndAllowance or ApprovalCommand.Revoke or ApprovalCommand.Erase)
            await withdrawal.ReturnRequestsAsync(result, CancellationToken.None);

        var isAccepted = result.Refusal is null;
        if (isAccepted && command is ApprovalCommand.Erase)
            await deliveries.EraseTextsAsync(id, CancellationToken.None);
        if (isAccepted && command is ApprovalCommand.CastVote { Allowance: not null } && result.Approval is Approval.Decided granting)
            result = result with { Approval = await waiting.ApproveAsync(granting) };

        var hasJustDecided = result.Changed && command is ApprovalCommand.CastVote or ApprovalCommand.Override;
        if (hasJustDecided && !result.MayBeSuperseded())
            return result.WithFreezesConfirmed();
        return await result.WithStoredFactsAsync(reader, cancellationToken);
    }
}
