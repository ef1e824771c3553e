namespace Approvals.Application.Changes;

/// <summary>The tail of the journal, as this node reads it.</summary>
public interface IEventStream
{
    /// <summary>How long the reader has been waiting for a journal position that is not visible yet.</summary>
    TimeSpan Lag { get; }

    /// <returns>The position after which the subscriber receives every event.</returns>
    Task<long> SubscribeAsync(IEventSubscriber subscriber, CancellationToken cancellationToken);

    void Unsubscribe(IEventSubscriber subscriber);

    /// <summary>A position from which a client that reads afterward misses no event.</summary>
    Task<long> GetPositionAsync(CancellationToken cancellationToken);
}
