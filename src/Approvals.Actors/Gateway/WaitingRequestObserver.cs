using Approvals.Actors.Entities;
using Approvals.Application.Allowances;
using Approvals.Application.Journal;
using Approvals.Domain;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Gateway;

/// <summary>Publishes a commit in the same way as an entity, and stops the local entity whose state the commit made outdated.</summary>
internal sealed class WaitingRequestObserver(EntityServices services, ApprovalGateway gateway, ILogger<WaitingRequestObserver> log) : IWaitingRequestObserver
{
    public void Committed(JournalEntry entry, IReadOnlyList<DecisionResult> results)
    {
        services.Meters.RecordCommit(entry.After, results);
        if (entry is { Closes: true, After: Approval.Decided decided })
            EntityTraces.RecordDecision(decided);
        gateway.Invalidate(entry.Id, entry.After.Version);
        services.Feed.Publish(entry.After);
        if (entry.Notifications.Count > 0)
            services.DeliveryTrigger.Raise(entry.Id, entry.After.Request.Priority);
    }

    public void Failed(Guid granting, Exception failure) =>
        log.LogWarning(failure, "The allowance of approval {ApprovalId} could not be applied to waiting requests; they may still need a vote", granting);
}
