using Akka.Actor;
using Approvals.Actors.Notifications;
using Approvals.Application.Commands;
using Approvals.Application.Deliveries;
using Approvals.Application.OutOfOffice;
using Approvals.Domain.Notifications;
using Approvals.Domain.Requests;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.Deliveries;

/// <summary>Turns outbox messages into deliveries, and carries out the commands that they ask for. The <see cref="Dispatcher"/> says when.</summary>
/// <param name="logger">That of the dispatcher, because operators filter the log by its category.</param>
internal sealed class OutboxExpander(
    IOutbox outbox, DeliveryPlanner planner, PendingDelegations delegations, PendingSupersessions supersessions, NotificationSubscriptions notifications,
    MemberRecipients members, RequestChangeLog changes, ILogger<Dispatcher> logger)
{
    /// <summary>Plans and writes the deliveries of one batch.</summary>
    /// <param name="supervisor">The <see cref="ChannelSupervisor"/>, which is told after each write, so that no delivery waits for the commands of other approvals.</param>
    /// <returns>The number of approvals, and those that a command has changed since they were read, so that they must be planned again.</returns>
    public async Task<(int Approvals, IReadOnlyCollection<Guid> Changed)> PlanAsync(WorkQuery query, IActorRef supervisor, CancellationToken cancellationToken)
    {
        var read = await outbox.ReadAsync(query, planner.PeopleOf, cancellationToken);
        var messages = (await members.AddToAsync(read, cancellationToken)).ToLookup(message => message.ApprovalId);
        var commanding = messages.Where(approval => approval.Any(HasOtherWork)).ToList();
        await WriteAsync(messages.Except(commanding).SelectMany(approval => approval), supervisor, cancellationToken);
        var cancelling = supersessions.Start(commanding.SelectMany(approval => approval), cancellationToken);
        var results = await Task.WhenAll(commanding.Select(async approval =>
            (Approval: approval, HasChanged: await CommandAsync(approval, cancelling.GetValueOrDefault(approval.Key), cancellationToken))));
        await WriteAsync(results.Where(result => result.HasChanged == false).SelectMany(result => result.Approval), supervisor, cancellationToken);
        return (messages.Count - results.Count(result => result.HasChanged is null), [.. results.Where(result => result.HasChanged == true).Select(result => result.Approval.Key)]);
    }

    private bool HasOtherWork(OutboxMessage message) =>
        delegations.IsNeededFor(message) || PendingSupersessions.AreNeededFor(message) || RequestChangeLog.IsNeededFor(message);

    /// <summary>Carries out what the messages of one approval ask for beside deliveries.</summary>
    /// <param name="cancelling">The supersessions in the approval's group; null if the approval causes none.</param>
    /// <returns>Whether the approval has changed; null when a command failed.</returns>
    private async Task<bool?> CommandAsync(
        IGrouping<Guid, OutboxMessage> approval, Task<HashSet<Guid>>? cancelling, CancellationToken cancellationToken)
    {
        try
        {
            var hasChanged = cancelling is not null && (await cancelling).Contains(approval.Key);
            foreach (var message in approval)
            {
                if (RequestChangeLog.IsNeededFor(message))
                    await changes.WriteAsync(message, cancellationToken);
                hasChanged |= await delegations.DelegateAsync(message, cancellationToken);
            }

            return hasChanged;
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            // One approval that takes no command, for example because its row is locked, must not hold up the others. The next poll finds it again.
            logger.LogWarning("Notifications for approval {ApprovalId} are delayed because a command failed: {Reason}", approval.Key, failure.Message);
            return null;
        }
    }

    private async Task WriteAsync(IEnumerable<OutboxMessage> messages, IActorRef supervisor, CancellationToken cancellationToken)
    {
        List<DeliveryPlan> plans = [.. messages.Select(planner.Plan)];
        if (plans.Count == 0)
            return;
        var written = await outbox.WriteAsync(plans, cancellationToken);
        var deliveries = plans.Where(plan => written.Contains(plan.Message.ApprovalId)).SelectMany(plan => plan.Deliveries.Select(delivery => (plan.Message, Delivery: delivery))).ToList();
        foreach (var (_, delivery) in deliveries.Where(made => made.Delivery.Channel == ChannelNames.InApp && made.Delivery.Status != DeliveryStatus.Dropped))
            notifications.Publish(delivery.Recipient);
        foreach (var due in deliveries.Where(made => made.Delivery is { Status: DeliveryStatus.Pending, NotBefore: null }).ToLookup(made => made.Delivery.Channel, made => made.Message))
        {
            supervisor.Tell(new ChannelSupervisor.DeliveriesDue(
                due.Key, due.Select(message => message.ApprovalId).ToHashSet(), IsUrgent: due.Any(message => message.Priority >= Priority.High)));
        }
    }
}
