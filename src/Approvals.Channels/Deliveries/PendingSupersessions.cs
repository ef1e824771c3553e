using Approvals.Application.Gateway;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;

namespace Approvals.Channels.Deliveries;

/// <summary>
/// Ends the requests whose place a new one takes. The outbox message that was committed with the new request says that this is to be done. It is removed
/// afterwards, so after a crash in between another node does it again, which changes nothing for those that have ended.
/// </summary>
public sealed class PendingSupersessions(ISupersededRequests superseded, IApprovalGateway gateway)
{
    /// <summary>True for the message of a new request that may take the place of others. One that a rule rejected does not.</summary>
    public static bool AreNeededFor(OutboxMessage message) =>
        message is { Event: NotificationKind.Requested, Approval.Request.Concurrency: not null }
        && message.Approval is not Approval.Decided { Decision: { Outcome: Outcome.Rejected, Cause: Cause.Auto } };

    /// <returns>True when the new request itself was ended, because a still newer one exists.</returns>
    /// <exception cref="Application.Journal.JournalUnavailableException">The database did not answer.</exception>
    public async Task<bool> EndAsync(OutboxMessage message, CancellationToken cancellationToken)
    {
        while (true)
        {
            var found = await superseded.FindAsync(message.Approval, cancellationToken);
            await Task.WhenAll(
                found.Select(request => gateway.AskAsync(request.Id, new ApprovalCommand.Supersede(request.By), cancellationToken)));
            if (found.Count < ISupersededRequests.Limit)
                return message.Approval is Approval.Pending && found.Any(request => request.Id == message.ApprovalId);
        }
    }
}
