using Approvals.Application.Deliveries;

namespace Approvals.Channels.Tests.Support;

/// <summary>The queue of a node that a test can crash: afterwards the node can neither lease a delivery nor report on one.</summary>
internal sealed class MortalQueue(IDeliveryQueue inner) : IDeliveryQueue
{
    private int isDead;

    public bool IsDead => Volatile.Read(ref isDead) == 1;

    public void Crash() => Volatile.Write(ref isDead, 1);

    public Task<DueWork> FindDueAsync(IReadOnlyList<short> shards, IReadOnlyCollection<string> channels, CancellationToken cancellationToken) =>
        inner.FindDueAsync(shards, channels, cancellationToken);

    public Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(WorkQuery which, LeaseTerms terms, CancellationToken cancellationToken) =>
        IsDead ? NothingAsync() : inner.LeaseAsync(which, terms, cancellationToken);

    public Task<IReadOnlyList<LeasedDelivery>> LeaseDigestAsync(LeasedDelivery first, LeaseTerms terms, int limit, CancellationToken cancellationToken) =>
        IsDead ? NothingAsync() : inner.LeaseDigestAsync(first, terms, limit, cancellationToken);

    public Task<IReadOnlyList<LeasedDelivery>> MarkAloneAsync(IReadOnlyCollection<Guid> ids, int? presumedCrashes, LeaseTerms terms, CancellationToken cancellationToken) =>
        IsDead ? NothingAsync() : inner.MarkAloneAsync(ids, presumedCrashes, terms, cancellationToken);

    public Task WriteOutcomesAsync(string owner, IReadOnlyList<DeliveryOutcome> outcomes, CancellationToken cancellationToken) =>
        IsDead ? Task.CompletedTask : inner.WriteOutcomesAsync(owner, outcomes, cancellationToken);

    public Task RescheduleNowAsync(string channel, string destination, CancellationToken cancellationToken) =>
        IsDead ? Task.CompletedTask : inner.RescheduleNowAsync(channel, destination, cancellationToken);

    public Task<long> BacklogAsync(int limit, CancellationToken cancellationToken) => inner.BacklogAsync(limit, cancellationToken);

    private static Task<IReadOnlyList<LeasedDelivery>> NothingAsync() => Task.FromResult<IReadOnlyList<LeasedDelivery>>([]);
}
