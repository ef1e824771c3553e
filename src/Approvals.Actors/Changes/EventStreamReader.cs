using Approvals.Application;
using Approvals.Application.Changes;
using Microsoft.Extensions.Hosting;

namespace Approvals.Actors.Changes;

/// <summary>
/// Reads the newest events of the journal while this node has subscribers: soon after a signal, and every second
/// (<see cref="ActorOptions.PollInterval"/>) without one. Without subscribers it reads nothing, except for 30 s after a call of
/// <see cref="GetPositionAsync"/>.
/// </summary>
public sealed class EventStreamReader(IEventLog eventLog, ChangeFeed feed, ActorOptions options, BackgroundLoop loop, TimeProvider time) : BackgroundService, IEventStream
{
    private const int PageSize = 1_000;

    /// <summary>A caller of <see cref="GetPositionAsync"/> usually subscribes soon, so the reader goes on for this long without subscribers.</summary>
    private static readonly TimeSpan StopDelay = TimeSpan.FromSeconds(30);

    /// <summary><see cref="GetPositionAsync"/> waits no longer than this for a new position, because an older position is also correct.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromMilliseconds(250);

    private readonly Lock gate = new();
    private readonly List<IEventSubscriber> subscribers = [];
    private readonly AsyncSignal signal = new();
    private TaskCompletionSource ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private GapTracker? gaps;
    private long position;
    private long? missingSince;
    private long? readAt;

    /// <summary>True after the database has lost events that were already published. Then all subscribers have to read everything again.</summary>
    private bool hasLostEvents;

    /// <summary>
    /// How long positions below the newest event have been missing, so that the low-water mark cannot follow. Zero without subscribers.
    /// </summary>
    public TimeSpan Lag => missingSince is { } since ? time.GetElapsedTime(since) : TimeSpan.Zero;

    /// <summary>Signals that there may be new events.</summary>
    public void Raise() => signal.Raise();

    /// <summary>Adds a subscriber. It receives every event after the returned position, which is the low-water mark.</summary>
    public async Task<long> SubscribeAsync(IEventSubscriber subscriber, CancellationToken cancellationToken)
    {
        Task first;
        lock (gate)
        {
            if (!subscribers.Contains(subscriber))
                subscribers.Add(subscriber);
            first = ready.Task;
        }

        Raise();
        await first.WaitAsync(cancellationToken);
        return Volatile.Read(ref position);
    }

    /// <summary>
    /// Returns the low-water mark for a caller that reads the database now and subscribes later. A read that begins after this call sees every event
    /// up to that position, and a subscriber that starts from that position receives the others. The position may be old: then some events are
    /// received twice, but none is missed.
    /// </summary>
    public async Task<long> GetPositionAsync(CancellationToken cancellationToken)
    {
        Task first;
        lock (gate)
        {
            readAt = time.GetTimestamp();
            first = ready.Task;
        }

        if (!first.IsCompleted)
        {
            Raise();
            await first.WaitAsync(LongestWait, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return Volatile.Read(ref position);
    }

    public void Unsubscribe(IEventSubscriber subscriber)
    {
        lock (gate)
            subscribers.Remove(subscriber);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => loop.RunAsync(nameof(EventStreamReader), ReadEventsAsync, stoppingToken);

    private async Task ReadEventsAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            if (IsIdle())
                await signal.WaitAsync(cancellationToken);
            else if (gaps is null)
                await BeginAsync(cancellationToken);
            else
                await ReadNextAsync(gaps, cancellationToken);
        }
    }

    private bool IsIdle()
    {
        lock (gate)
        {
            if (subscribers.Count > 0 || (readAt is { } read && time.GetElapsedTime(read) < StopDelay))
                return false;
            if (ready.Task.IsCompleted)
                ready = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            (gaps, missingSince) = (null, null);
            // Without subscribers no commit has to wake this loop.
            feed.Committed = null;
            return true;
        }
    }

    /// <summary>
    /// Begins <see cref="GapTracker.MostMissing"/> positions before the newest event, to find out which positions are missing there. These events are
    /// not published.
    /// </summary>
    private async Task BeginAsync(CancellationToken cancellationToken)
    {
        feed.Committed = Raise;
        var started = new GapTracker(Math.Max(0, await eventLog.NewestAsync(cancellationToken) - GapTracker.MostMissing));
        while (await ReadPageAsync(started, cancellationToken) >= PageSize)
        {
            // Reads page after page up to the newest event.
        }

        // Most gaps are old, and these reads give them up. A gap that remains belongs to a transaction that is still running.
        for (var attempt = 0; attempt < 3 && started.Missing.Count > 0; attempt++)
            await ReadPageAsync(started, cancellationToken);
        Volatile.Write(ref position, started.Mark);
        gaps = started;
        if (hasLostEvents)
            Array.ForEach(Subscribers(), subscriber => subscriber.Reset(started.Mark));
        hasLostEvents = false;
        lock (gate)
            ready.TrySetResult();
    }

    private async Task<int> ReadPageAsync(GapTracker reading, CancellationToken cancellationToken)
    {
        var page = await eventLog.ReadAsync(reading.Seen, reading.Missing, PageSize, cancellationToken);
        reading.Take(page);
        return page.Rows.Count;
    }

    private async Task ReadNextAsync(GapTracker reading, CancellationToken cancellationToken)
    {
        var page = await eventLog.ReadAsync(reading.Seen, reading.Missing, PageSize, cancellationToken);
        if (!reading.IsContinuedBy(page))
        {
            (gaps, hasLostEvents) = (null, true);
            return;
        }

        var news = reading.Take(page);
        var mark = reading.Mark;
        if (news.Count > 0 || mark != Volatile.Read(ref position))
        {
            var failures = new List<Exception>();
            foreach (var subscriber in Subscribers())
            {
                try
                {
                    await subscriber.ReceiveAsync(news, mark, cancellationToken);
                }
                catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
                {
                    // These events are not read again, so the others must get them now, and this one has to read everything anew.
                    failures.Add(failure);
                    subscriber.Reset(mark);
                }
            }

            Volatile.Write(ref position, mark);
            if (failures.Count > 0)
                throw new AggregateException(failures);
        }

        missingSince = reading.Missing.Count == 0 ? null : missingSince ?? time.GetTimestamp();
        if (page.Rows.Count >= PageSize)
            return;
        await Task.Delay(options.EventReadPause, time, cancellationToken);
        await signal.WaitAsync(options.PollInterval - options.EventReadPause, time, cancellationToken);
    }

    private IEventSubscriber[] Subscribers()
    {
        lock (gate)
            return [.. subscribers];
    }
}
