namespace Approvals.Application.Changes;

/// <summary>Receives the newest events of the journal on this node.</summary>
public interface IEventSubscriber
{
    /// <summary>
    /// Called in order, one call at a time. An exception is logged. The same events are not sent again; <see cref="Reset"/> is called instead.
    /// </summary>
    /// <param name="news">Events that became visible. Each is sent at least once; repetitions are rare.</param>
    /// <param name="position">The low-water mark after these events, as clients get it (<see cref="StreamPosition"/>).</param>
    Task ReceiveAsync(IReadOnlyList<EventNotification> news, long position, CancellationToken cancellationToken);

    /// <summary>Events may have been missed, so the subscriber has to read everything again.</summary>
    void Reset(long position);
}
