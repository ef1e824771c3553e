using Approvals.Application.Gateway;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;

namespace Approvals.Channels.Deliveries;

/// <summary>
/// Cancels the requests that new ones replace. The outbox message of a new request is removed only afterward, so another node repeats the
/// work after a crash. That changes nothing for a request that has ended.
/// </summary>
public sealed class PendingSupersessions(ISupersededRequests superseded, IApprovalGateway gateway)
{
    private const int MaxConcurrentCommands = 100;

    /// <summary>True for the message of a new request that may take the place of others. One that a rule rejected does not.</summary>
    public static bool AreNeededFor(OutboxMessage message) =>
        message is { Event: NotificationKind.Requested, Approval.Request.Target: not null }
        && message.Approval is not Approval.Decided { Decision: { Outcome: Outcome.Rejected, Cause: Cause.Auto } };

    /// <summary>Starts one task for each group, so that the group is read once and each of its requests is cancelled once.</summary>
    /// <returns>The task of each new request's group, by the request's ID. Its result is the IDs of the cancelled requests.</returns>
    public IReadOnlyDictionary<Guid, Task<HashSet<Guid>>> Start(IEnumerable<OutboxMessage> messages, CancellationToken cancellationToken)
    {
        Dictionary<Guid, Task<HashSet<Guid>>> tasks = [];
        var created = messages.Where(AreNeededFor).Select(message => message.Approval);
        foreach (var group in created.GroupBy(GroupOf))
        {
            var cancelling = CancelAsync([.. group], cancellationToken);
            foreach (var approval in group)
                tasks[approval.Id] = cancelling;
        }

        return tasks;
    }

    private static (string Requester, string? Policy, string? Workflow, string? Target) GroupOf(Approval approval) =>
        (approval.Request.Requester.Text, approval.Request.Policy?.Name, approval.Request.WorkflowId, approval.Request.Target);

    private async Task<HashSet<Guid>> CancelAsync(IReadOnlyList<Approval> created, CancellationToken cancellationToken)
    {
        var replaced = await superseded.FindAsync(created, cancellationToken);
        foreach (var chunk in replaced.Chunk(MaxConcurrentCommands))
        {
            await Task.WhenAll(
                chunk.Select(request => gateway.AskAsync(request.Id, new ApprovalCommand.Supersede(request.By), cancellationToken)));
        }

        return [.. replaced.Select(request => request.Id)];
    }
}
