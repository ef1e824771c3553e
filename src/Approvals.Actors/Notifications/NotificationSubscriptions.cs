using System.Collections.Concurrent;
using Approvals.Actors.Changes;
using Approvals.Application.Notifications;

namespace Approvals.Actors.Notifications;

/// <summary>
/// Notifies subscribers when a recipient has a new in-app notification, after its commit: on this node directly, and on the other nodes through
/// <see cref="PendingSignals"/>. A signal may be lost, so subscribers read the notifications from the database.
/// </summary>
public sealed class NotificationSubscriptions(PendingSignals? pendingSignals = null) : INotificationSignals
{
    private readonly ConcurrentDictionary<Subscription, Action<string>> listeners = new();
    private ConcurrentDictionary<string, int> received = new(StringComparer.Ordinal);

    /// <summary>The recipients for which this node has subscribers.</summary>
    public IReadOnlySet<string> Recipients => listeners.Keys.SelectMany(listener => listener.Recipients()).ToHashSet(StringComparer.Ordinal);

    /// <param name="listener">Called with the recipient, on the thread that publishes. It must not block and must not throw.</param>
    /// <param name="recipients">
    /// The recipients that the subscriber waits for now. They are used only for polling: the listener is called for all recipients.
    /// </param>
    /// <returns>Dispose this to end the subscription.</returns>
    public IDisposable Subscribe(Action<string> listener, Func<IReadOnlyCollection<string>> recipients)
    {
        var subscription = new Subscription(this, recipients);
        listeners[subscription] = listener;
        return subscription;
    }

    /// <summary>Publishes a notification that this node has committed. Call it after the commit.</summary>
    public void Publish(string recipient)
    {
        Receive(recipient);
        pendingSignals?.Add(recipient);
    }

    /// <summary>Publishes a notification that this node or another one has committed, and counts its signal.</summary>
    public void Receive(string recipient)
    {
        if (!listeners.IsEmpty)
            received.AddOrUpdate(recipient, 1, (_, count) => count + 1);
        Notify(recipient);
    }

    /// <summary>Notifies the subscribers without counting a signal, for a notification that was found by polling.</summary>
    public void Notify(string recipient)
    {
        foreach (var listener in listeners.Values)
            listener(recipient);
    }

    /// <summary>The number of signals for each recipient since the last call.</summary>
    public IReadOnlyDictionary<string, int> TakeSignalCounts() => Interlocked.Exchange(ref received, new(StringComparer.Ordinal));

    private sealed class Subscription(NotificationSubscriptions notifications, Func<IReadOnlyCollection<string>> recipients) : IDisposable
    {
        public Func<IReadOnlyCollection<string>> Recipients => recipients;

        public void Dispose() => notifications.listeners.TryRemove(this, out _);
    }
}
