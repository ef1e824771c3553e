using Approvals.Domain.Requests;

namespace Approvals.Application.Deliveries;

/// <summary>
/// The deliveries that are to be sent. Any number of nodes take work from this queue. A row is locked while it is taken and leased afterwards, by the
/// database's clock. The leases of a node that fails end by themselves.
/// </summary>
/// <remarks>All methods throw <see cref="Journal.JournalUnavailableException"/> when the database does not answer.</remarks>
public interface IDeliveryQueue
{
    /// <summary>
    /// The priority in the queue of updates that show the state before the decision. It is below that of every message, because nobody is notified of them.
    /// </summary>
    const Priority UpdatePriority = Priority.Low - 1;

    /// <summary>Finds the channels among <paramref name="channels"/> that have due deliveries in these shards, and whether any outbox message waits.</summary>
    Task<DueWork> FindDueAsync(IReadOnlyList<short> shards, IReadOnlyCollection<string> channels, CancellationToken cancellationToken);

    /// <summary>
    /// Leases due deliveries, the highest priority first. A delivery waits for earlier ones of the same approval to the same destination. Only a
    /// decision does not wait for one that has failed or takes long. Updates before the decision come last, and delay others only while they are sent.
    /// </summary>
    Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(WorkQuery which, LeaseTerms terms, CancellationToken cancellationToken);

    /// <summary>
    /// Leases the deliveries that are sent together with this one: those of its digest, or, if it has no digest yet, those that wait for the same
    /// destination.
    /// </summary>
    Task<IReadOnlyList<LeasedDelivery>> LeaseDigestAsync(LeasedDelivery first, LeaseTerms terms, int limit, CancellationToken cancellationToken);

    /// <summary>
    /// Records whether the leased deliveries of one message run alone, and renews their leases. The record is committed before the risky work starts, because a
    /// node that crashes cannot write anything. An outcome removes the record.
    /// </summary>
    /// <param name="presumedCrashes">
    /// The <see cref="CrashEvidence.Crashes"/> that the deliveries get if another process takes over their leases. Null when the deliveries do not run alone: then
    /// a crash is not counted, and the attempt after it gets <see cref="Isolation.Full"/>.
    /// </param>
    /// <returns>The current state of the deliveries whose leases the owner still has.</returns>
    Task<IReadOnlyList<LeasedDelivery>> MarkAloneAsync(IReadOnlyCollection<Guid> ids, int? presumedCrashes, LeaseTerms terms, CancellationToken cancellationToken);

    /// <summary>Writes the results of leased deliveries. A result has no effect if the lease was lost.</summary>
    /// <param name="owner">The <see cref="LeaseTerms.Owner"/> of the leases.</param>
    Task WriteOutcomesAsync(string owner, IReadOnlyList<DeliveryOutcome> outcomes, CancellationToken cancellationToken);

    /// <summary>Makes the deliveries due at once that wait for their next attempt at a destination, because the destination answers again.</summary>
    Task RescheduleNowAsync(string channel, string destination, CancellationToken cancellationToken);

    /// <summary>
    /// How many outbox messages and due deliveries wait, without those of <see cref="UpdatePriority"/>. Of each at most <paramref name="limit"/> are counted.
    /// </summary>
    Task<long> BacklogAsync(int limit, CancellationToken cancellationToken);
}
