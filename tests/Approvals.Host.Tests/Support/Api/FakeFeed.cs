using System.Collections.Concurrent;
using System.Threading.Channels;
using Approvals.Application.Changes;

namespace Approvals.Host.Tests.Support.Api;

internal sealed class FakeFeed : IChangeFeed
{
    private readonly ConcurrentDictionary<FakeSubscription, Guid> subscriptions = new();

    /// <summary>When true, changes arrive without the decided approval, as changes from another node do.</summary>
    public bool IsRemote { get; set; }

    public int SubscriberCount => subscriptions.Count;

    public IChangeSubscription Subscribe(Guid id)
    {
        var subscription = new FakeSubscription(this);
        subscriptions[subscription] = id;
        return subscription;
    }

    public void Publish(Change change)
    {
        foreach (var (subscription, _) in subscriptions.Where(entry => entry.Value == change.Id))
            subscription.Changes.Writer.TryWrite(IsRemote ? change with { Decided = null } : change);
    }

    private sealed class FakeSubscription(FakeFeed feed) : IChangeSubscription
    {
        public Channel<Change> Changes { get; } =
            Channel.CreateBounded<Change>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });

        public Task<Change> NextAsync(CancellationToken cancellationToken) => Changes.Reader.ReadAsync(cancellationToken).AsTask();

        public void Dispose() => feed.subscriptions.TryRemove(this, out _);
    }
}
