using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Approvals.Application.Deliveries;
using Approvals.Domain.Notifications;

namespace Approvals.Channels.Tests.Support;

/// <summary>
/// Every method except <see cref="BacklogAsync"/> and <see cref="MarkAloneAsync"/> throws twice: once before it calls the real queue or outbox, and once after
/// that has done its work, so that only the answer is lost.
/// </summary>
internal sealed class FaultyQueue(IDeliveryQueue inner, IOutbox outbox) : IDeliveryQueue, IOutbox
{
    private readonly ConcurrentDictionary<string, bool> thrown = new(StringComparer.Ordinal);

    public IReadOnlyCollection<string> Thrown => [.. thrown.Keys];

    public Task<IReadOnlyList<OutboxMessage>> ReadAsync(WorkQuery which, Func<IEnumerable<string>, IEnumerable<string>> peopleOf, CancellationToken cancellationToken) =>
        RunAsync(() => outbox.ReadAsync(which, peopleOf, cancellationToken));

    public Task<IReadOnlySet<Guid>> WriteAsync(IReadOnlyList<DeliveryPlan> plans, CancellationToken cancellationToken) =>
        RunAsync(() => outbox.WriteAsync(plans, cancellationToken));

    public Task<DueWork> FindDueAsync(IReadOnlyList<short> shards, IReadOnlyCollection<string> channels, CancellationToken cancellationToken) =>
        RunAsync(() => inner.FindDueAsync(shards, channels, cancellationToken));

    public Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(WorkQuery which, LeaseTerms terms, CancellationToken cancellationToken) =>
        RunAsync(() => inner.LeaseAsync(which, terms, cancellationToken));

    public Task<IReadOnlyList<LeasedDelivery>> LeaseDigestAsync(LeasedDelivery first, LeaseTerms terms, int limit, CancellationToken cancellationToken) =>
        RunAsync(() => inner.LeaseDigestAsync(first, terms, limit, cancellationToken));

    public Task WriteOutcomesAsync(string owner, IReadOnlyList<DeliveryOutcome> outcomes, CancellationToken cancellationToken) => RunAsync(async () =>
    {
        await inner.WriteOutcomesAsync(owner, outcomes, cancellationToken);
        return true;
    });

    public Task RescheduleNowAsync(string channel, string destination, CancellationToken cancellationToken) => RunAsync(async () =>
    {
        await inner.RescheduleNowAsync(channel, destination, cancellationToken);
        return true;
    });

    public Task<IReadOnlyList<LeasedDelivery>> MarkAloneAsync(IReadOnlyCollection<Guid> ids, int? presumedCrashes, LeaseTerms terms, CancellationToken cancellationToken) =>
        inner.MarkAloneAsync(ids, presumedCrashes, terms, cancellationToken);

    public Task<long> BacklogAsync(int limit, CancellationToken cancellationToken) => inner.BacklogAsync(limit, cancellationToken);

    private async Task<T> RunAsync<T>(Func<Task<T>> call, [CallerMemberName] string name = "")
    {
        ThrowOnce("before " + name);
        var result = await call();
        ThrowOnce("after " + name);
        return result;
    }

    private void ThrowOnce(string at)
    {
        if (thrown.TryAdd(at, true))
            throw new InvalidOperationException($"A fault of the test, {at}.");
    }
}
