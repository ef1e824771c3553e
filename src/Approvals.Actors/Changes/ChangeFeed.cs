using System.Collections.Concurrent;
using Approvals.Actors.Messages;
using Approvals.Application.Changes;
using Approvals.Domain;

namespace Approvals.Actors.Changes;

/// <summary>Publishes committed changes to the subscribers on this node, and queues the changes of this node for the other nodes.</summary>
public sealed class ChangeFeed(PendingSignals? pendingSignals = null, RecentCommits? recent = null) : IChangeFeed
{
    private readonly ConcurrentDictionary<Guid, ChangeSubscribers> subscribersById = new();

    /// <summary>
    /// Called after each commit of this node, on the thread that publishes. The callback must not block and must not throw. Null while nobody reads the
    /// event stream.
    /// </summary>
    public Action? Committed { get; set; }

    public int Count => subscribersById.Count;

    public IReadOnlyCollection<Guid> SubscribedIds => [.. subscribersById.Keys];

    public IChangeSubscription Subscribe(Guid id)
    {
        while (true)
        {
            var subscribers = subscribersById.GetOrAdd(id, static _ => new ChangeSubscribers());
            var subscription = new ChangeSubscription(this, id, subscribers);
            if (subscribers.Add(subscription))
                return subscription;
            // The last subscriber has left since GetOrAdd, so this list is closed.
            subscribersById.TryRemove(KeyValuePair.Create(id, subscribers));
        }
    }

    /// <summary>Publishes a change that this node has committed. Call it after the commit.</summary>
    public void Publish(Approval committed)
    {
        // First, so that a new subscriber either finds this state or is notified of it.
        recent?.Add(committed);
        // If nobody waits for a decision here, its client probably waits on another node.
        var isUrgent = committed is Approval.Decided && !subscribersById.ContainsKey(committed.Id);
        Notify(new Change(committed.Id, committed.Version, committed as Approval.Decided, committed is Approval.Pending));
        pendingSignals?.Add(new ApprovalChanged(committed.Id, committed.Version, committed is Approval.Pending), isUrgent);
        Committed?.Invoke();
    }

    /// <summary>Publishes a change that another node has committed.</summary>
    public void Receive(ApprovalChanged changed) => Publish(new Change(changed.ApprovalId, changed.Version, null, changed.IsPending));

    /// <summary>Publishes a change to the subscribers of its approval on this node.</summary>
    public void Publish(Change change)
    {
        if (recent?.Find(change.Id) is { } known && known.Version != change.Version)
            recent.Remove(known);
        Notify(change);
    }

    internal void Unsubscribe(Guid id, ChangeSubscribers subscribers, ChangeSubscription subscription)
    {
        if (subscribers.Remove(subscription))
            subscribersById.TryRemove(KeyValuePair.Create(id, subscribers));
    }

    private void Notify(Change change)
    {
        if (subscribersById.TryGetValue(change.Id, out var subscribers))
            subscribers.Notify(change);
    }
}

/// <summary>A subscription that keeps only the newest change, so its memory is bounded however many changes are published.</summary>
internal sealed class ChangeSubscription(ChangeFeed feed, Guid id, ChangeSubscribers subscribers) : IChangeSubscription
{
    private readonly Lock gate = new();
    private Change? newest;
    private int seen;

    /// <summary>
    /// The caller may have stopped waiting, so this only wakes the caller. The change stays in <see cref="newest"/> until a caller takes it.
    /// </summary>
    private TaskCompletionSource? waiter;

    public async Task<Change> NextAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            Task told;
            lock (gate)
            {
                if (newest is { } change)
                {
                    newest = null;
                    return change;
                }

                waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                told = waiter.Task;
            }

            await told.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Ignores a change that is not newer than the last one, because a late read of the database must not look like a new change.</summary>
    public void Notify(Change change)
    {
        lock (gate)
        {
            if (change.Version <= seen)
                return;
            seen = change.Version;
            newest = change;
            waiter?.TrySetResult();
            waiter = null;
        }
    }

    public void Dispose() => feed.Unsubscribe(id, subscribers, this);
}

/// <summary>The subscribers of one approval. The list stays closed after the last subscriber has left.</summary>
internal sealed class ChangeSubscribers
{
    private readonly Lock gate = new();
    private readonly List<ChangeSubscription> subscriptions = [];
    private bool closed;

    public bool Add(ChangeSubscription subscription)
    {
        lock (gate)
        {
            if (!closed)
                subscriptions.Add(subscription);
            return !closed;
        }
    }

    /// <summary>Returns true when no subscriber is left.</summary>
    public bool Remove(ChangeSubscription subscription)
    {
        lock (gate)
        {
            subscriptions.Remove(subscription);
            closed |= subscriptions.Count == 0;
            return closed;
        }
    }

    public void Notify(Change change)
    {
        ChangeSubscription[] told;
        lock (gate)
            told = [.. subscriptions];
        foreach (var subscription in told)
            subscription.Notify(change);
    }
}
