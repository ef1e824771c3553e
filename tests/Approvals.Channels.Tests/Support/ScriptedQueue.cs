using System.Collections.Concurrent;
using Approvals.Application.Deliveries;

namespace Approvals.Channels.Tests.Support;

/// <summary>A delivery queue in memory that a test fills.</summary>
internal sealed class ScriptedQueue : IDeliveryQueue
{
    private readonly List<LeasedDelivery> due = [];
    private readonly ConcurrentQueue<string> polls = new();
    private readonly ConcurrentDictionary<Guid, LeasedDelivery> added = new();

    /// <summary>The presumed crashes of each call of <see cref="MarkAloneAsync"/>.</summary>
    public ConcurrentQueue<int?> Marks { get; } = new();

    /// <summary><see cref="MarkAloneAsync"/> returns when this task has completed.</summary>
    public Task Marking { get; set; } = Task.CompletedTask;

    public ConcurrentQueue<DeliveryOutcome> Outcomes { get; } = new();

    /// <summary>While true, the lease of a digest throws, like an error of the service during the sending of a delivery.</summary>
    public bool IsBroken { get; set; }

    /// <summary>Outcomes are written when this task has completed.</summary>
    public Task Writing { get; set; } = Task.CompletedTask;

    public int Writes { get; private set; }

    public int CountPolls(string channel) => polls.Count(name => name == channel);

    public void Add(LeasedDelivery delivery)
    {
        added[delivery.Id] = delivery;
        lock (due)
            due.Add(delivery);
    }

    /// <summary>Runs the action if a delivery is due. Nothing is leased while it runs.</summary>
    public void IfAnyIsDue(Action action)
    {
        lock (due)
        {
            if (due.Count > 0)
                action();
        }
    }

    public Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(WorkQuery which, LeaseTerms terms, CancellationToken cancellationToken)
    {
        lock (due)
        {
            polls.Enqueue(terms.Capacities[0].Channel);
            var leased = new List<LeasedDelivery>();
            foreach (var capacity in terms.Capacities)
            {
                leased.AddRange(due.Where(delivery => delivery.Channel == capacity.Channel && delivery.Priority >= capacity.Least && !terms.Busy.Concat(terms.DecisionsOnly).Any(busy => busy.Destination == delivery.Destination))
                    .OrderByDescending(delivery => delivery.Priority)
                    .GroupBy(delivery => delivery.Destination).SelectMany(destination => destination.Take(terms.PerDestination))
                    .Take(capacity.Places).Except(leased));
            }

            due.RemoveAll(leased.Contains);
            return Task.FromResult<IReadOnlyList<LeasedDelivery>>(leased);
        }
    }

    public Task<IReadOnlyList<LeasedDelivery>> LeaseDigestAsync(LeasedDelivery first, LeaseTerms terms, int limit, CancellationToken cancellationToken) =>
        IsBroken ? Task.FromException<IReadOnlyList<LeasedDelivery>>(new InvalidOperationException("broken")) : Task.FromResult<IReadOnlyList<LeasedDelivery>>([]);

    public async Task<IReadOnlyList<LeasedDelivery>> MarkAloneAsync(IReadOnlyCollection<Guid> ids, int? presumedCrashes, LeaseTerms terms, CancellationToken cancellationToken)
    {
        Marks.Enqueue(presumedCrashes);
        await Marking;
        return [.. ids.Select(id => added[id])];
    }

    public async Task WriteOutcomesAsync(string owner, IReadOnlyList<DeliveryOutcome> outcomes, CancellationToken cancellationToken)
    {
        Writes++;
        await Writing;
        foreach (var outcome in outcomes)
            Outcomes.Enqueue(outcome);
    }

    public Task RescheduleNowAsync(string channel, string destination, CancellationToken cancellationToken) => Task.CompletedTask;

    public Task<DueWork> FindDueAsync(IReadOnlyList<short> shards, IReadOnlyCollection<string> channels, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<long> BacklogAsync(int limit, CancellationToken cancellationToken) => throw new NotSupportedException();
}
