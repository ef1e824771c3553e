using Approvals.Application.Changes;
using Approvals.Application.Notifications;

namespace Approvals.Actors.Notifications;

/// <summary>
/// Reads the new notifications of all recipients with subscribers on this node, so that the subscribers are notified even if a signal was lost, for
/// example because the node that committed the notification has died. Without subscribers it reads nothing.
/// </summary>
public sealed class NotificationReconciler(NotificationSubscriptions subscriptions, INotificationStore notifications, ActorOptions options) : IReconciler
{
    private const int MaxPerQuery = 1_000;

    /// <summary>
    /// A notification has the time of its event, but may wait in the outbox for a while before its row exists. So the query looks back this far.
    /// </summary>
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    private HashSet<Guid> seen = [];

    public string Name => "notifications";

    public TimeSpan Interval => options.NotificationPollInterval;

    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        var arrivals = new List<NotificationArrival>();
        foreach (var recipients in subscriptions.Recipients.Chunk(MaxPerQuery))
            arrivals.AddRange(await notifications.ArrivalsAsync(recipients, Window, cancellationToken));
        // Taken after the query, because a signal that is left for the next round would hide a lost one. A signal that is counted too early only
        // causes one more read.
        var received = subscriptions.TakeSignalCounts();
        foreach (var fresh in arrivals.Where(arrival => !seen.Contains(arrival.Id)).GroupBy(arrival => arrival.Recipient, StringComparer.Ordinal))
        {
            if (fresh.Count() > received.GetValueOrDefault(fresh.Key))
                subscriptions.Notify(fresh.Key);
        }

        seen = [.. arrivals.Select(arrival => arrival.Id)];
    }
}
