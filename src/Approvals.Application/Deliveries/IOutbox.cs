using Approvals.Domain.Notifications;

namespace Approvals.Application.Deliveries;

/// <summary>The messages that commit with an event, until they are replaced by deliveries for the <see cref="IDeliveryQueue"/>.</summary>
/// <remarks>All methods throw <see cref="Journal.JournalUnavailableException"/> when the database does not answer.</remarks>
public interface IOutbox
{
    /// <summary>
    /// Reads outbox messages with everything that is needed to plan their deliveries: all messages of the approvals with the highest priority, in
    /// order within each approval. The limit counts approvals. Nothing is locked, so several nodes may plan the same deliveries.
    /// </summary>
    /// <param name="peopleOf">Returns the people whose preferences are needed for these recipients.</param>
    Task<IReadOnlyList<OutboxMessage>> ReadAsync(WorkQuery which, Func<IEnumerable<string>, IEnumerable<string>> peopleOf, CancellationToken cancellationToken);

    /// <summary>
    /// Replaces outbox messages by their deliveries, in one transaction. If several nodes have planned for the same approval, only the first one
    /// writes.
    /// </summary>
    /// <param name="plans">In order within each approval.</param>
    /// <returns>The approvals for which the plans were written.</returns>
    Task<IReadOnlySet<Guid>> WriteAsync(IReadOnlyList<DeliveryPlan> plans, CancellationToken cancellationToken);
}
