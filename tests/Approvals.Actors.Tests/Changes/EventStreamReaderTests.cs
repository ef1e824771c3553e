using System.Collections.Concurrent;
using Approvals.Actors.Changes;
using Approvals.Actors.Tests.Support;
using Approvals.Application;
using Approvals.Application.Changes;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Changes;

[Collection(InVirtualTime.Name)]
public sealed class EventStreamReaderTests : IAsyncLifetime
{
    private readonly FakeTimeProvider time = new();
    private readonly FakeEventLog eventLog = new();
    private readonly ChangeFeed feed = new();
    private readonly EventStreamReader reader;

    public EventStreamReaderTests() =>
        reader = new EventStreamReader(eventLog, feed, new ActorOptions(), new BackgroundLoop(time, NullLogger<BackgroundLoop>.Instance), time);

    public Task InitializeAsync() => reader.StartAsync(CancellationToken.None);

    public async Task DisposeAsync()
    {
        await reader.StopAsync(CancellationToken.None);
        reader.Dispose();
    }

    [Fact]
    public async Task Reader_reads_nothing_without_a_subscriber()
    {
        eventLog.Add(1);
        reader.Raise();
        await Pass(TimeSpan.FromSeconds(5));
        eventLog.Reads.ShouldBe(0);
        var subscriber = new Subscriber();
        await reader.SubscribeAsync(subscriber, CancellationToken.None);
        reader.Unsubscribe(subscriber);
        await Pass(TimeSpan.FromSeconds(3));
        var reads = eventLog.Reads;
        await Pass(TimeSpan.FromSeconds(5));
        eventLog.Reads.ShouldBe(reads);
    }

    [Fact]
    public async Task Commits_wake_the_reader_only_while_it_has_a_subscriber()
    {
        var subscriber = new Subscriber();
        await reader.SubscribeAsync(subscriber, CancellationToken.None);
        feed.Committed.ShouldNotBeNull();
        reader.Unsubscribe(subscriber);
        await Until(() => feed.Committed is null);
    }

    [Fact]
    public async Task Subscriber_receives_the_events_after_its_start_position()
    {
        eventLog.Add(1, 2, 3);
        var subscriber = new Subscriber();
        (await reader.SubscribeAsync(subscriber, CancellationToken.None)).ShouldBe(3);
        eventLog.Add(4);
        reader.Raise();
        await Until(() => subscriber.Position == 4);
        subscriber.Received.ShouldBe([4]);
    }

    [Fact]
    public async Task Event_without_a_signal_is_received_within_a_second()
    {
        var subscriber = new Subscriber();
        await reader.SubscribeAsync(subscriber, CancellationToken.None);
        await Until(() => eventLog.Reads > 1);
        eventLog.Add(1);
        var added = time.GetUtcNow();
        await Until(() => subscriber.Received.Contains(1));
        (time.GetUtcNow() - added).ShouldBeLessThanOrEqualTo(TimeSpan.FromSeconds(1.2));
    }

    [Fact]
    public async Task Event_in_flight_at_the_first_subscription_is_received_when_it_becomes_visible()
    {
        eventLog.Add(1, 3);
        eventLog.IsWriting = true;
        var subscriber = new Subscriber();
        (await reader.SubscribeAsync(subscriber, CancellationToken.None)).ShouldBe(1);
        eventLog.Add(2);
        await Until(() => subscriber.Received.Contains(2));
        await Until(() => subscriber.Position == 3);
    }

    [Fact]
    public async Task Position_for_a_page_is_below_events_that_may_still_become_visible()
    {
        eventLog.Add(1, 3);
        eventLog.IsWriting = true;
        var mark = reader.GetPositionAsync(CancellationToken.None);
        await Until(() => mark.IsCompleted);
        (await mark).ShouldBeLessThanOrEqualTo(1);
        // The reader goes on reading, because a subscriber usually follows soon after a page.
        var reads = eventLog.Reads;
        await Until(() => eventLog.Reads > reads);
    }

    [Fact]
    public async Task Position_for_a_page_is_returned_without_a_long_wait_when_the_database_is_down()
    {
        eventLog.Add(1, 2);
        eventLog.Down = true;
        var mark = reader.GetPositionAsync(CancellationToken.None);
        await Until(() => mark.IsCompleted);
        (await mark).ShouldBe(0, "an old position is as right as a new one");
    }

    [Fact]
    public async Task Gap_of_a_rolled_back_transaction_does_not_delay_the_first_subscriber()
    {
        eventLog.Add(1, 3);
        (await reader.SubscribeAsync(new Subscriber(), CancellationToken.None)).ShouldBe(3);
    }

    [Fact]
    public async Task Database_outage_loses_no_events_and_resets_no_subscriber()
    {
        var subscriber = new Subscriber();
        await reader.SubscribeAsync(subscriber, CancellationToken.None);
        eventLog.Down = true;
        eventLog.Add(1, 2);
        await Pass(TimeSpan.FromSeconds(30));
        eventLog.Down = false;
        await Until(() => subscriber.Received.Count == 2);
        subscriber.Resets.ShouldBe(0);
    }

    [Fact]
    public async Task Failover_that_lost_commits_resets_the_subscriber()
    {
        eventLog.Add(1, 2, 3, 4, 5);
        var subscriber = new Subscriber();
        await reader.SubscribeAsync(subscriber, CancellationToken.None);
        eventLog.Down = true;
        await Pass(TimeSpan.FromSeconds(2));
        eventLog.ForgetAfter(2);
        eventLog.Down = false;
        await Until(() => subscriber.Resets == 1);
        eventLog.Add(3);
        await Until(() => subscriber.Received.Contains(3));
    }

    /// <summary>The reader notices nothing of the failover itself, because the storage repeats a read whose session has ended.</summary>
    [Theory]
    [InlineData(new long[] { 3, 4, 5, 6, 7 }, "the same positions")]
    [InlineData(new long[] { 36, 37 }, "later positions, because a sequence skips some after a failover")]
    public async Task Failover_after_which_positions_go_to_other_events_resets_the_subscriber(long[] next, string because)
    {
        eventLog.Add(1, 2, 3, 4, 5);
        var subscriber = new Subscriber();
        await reader.SubscribeAsync(subscriber, CancellationToken.None);
        eventLog.ForgetAfter(2);
        eventLog.Fingerprint = 1;
        eventLog.Add(next);
        await Until(() => subscriber.Resets == 1);
        eventLog.Add(50);
        await Until(() => subscriber.Received.Contains(50));
        subscriber.Resets.ShouldBe(1, because);
    }

    [Fact]
    public async Task Burst_of_events_is_read_page_by_page_without_a_pause()
    {
        var subscriber = new Subscriber();
        await reader.SubscribeAsync(subscriber, CancellationToken.None);
        eventLog.Add([.. Enumerable.Range(1, 5_500).Select(position => (long)position)]);
        reader.Raise();
        await Until(() => subscriber.Received.Count == 5_500);
        subscriber.Received.ShouldBe(Enumerable.Range(1, 5_500).Select(position => (long)position));
    }

    [Fact]
    public async Task Subscriber_that_fails_is_reset_and_holds_back_no_other()
    {
        var (failing, healthy) = (new Subscriber { FailsAt = 1 }, new Subscriber());
        await reader.SubscribeAsync(failing, CancellationToken.None);
        await reader.SubscribeAsync(healthy, CancellationToken.None);
        eventLog.Add(1);
        reader.Raise();
        await Until(() => healthy.Received.Contains(1));
        failing.Resets.ShouldBe(1);
        eventLog.Add(2);
        await Until(() => failing.Received.Contains(2) && healthy.Received.Contains(2));
        healthy.Received.ShouldBe([1, 2]);
        healthy.Resets.ShouldBe(0);
    }

    [Fact]
    public async Task Lag_is_the_time_since_which_a_position_has_been_missing()
    {
        var subscriber = new Subscriber();
        await reader.SubscribeAsync(subscriber, CancellationToken.None);
        eventLog.IsWriting = true;
        eventLog.Add(1, 2);
        await Until(() => subscriber.Position == 2);
        reader.Lag.ShouldBe(TimeSpan.Zero, "a transaction that runs without a gap delays nothing");
        eventLog.Add(4);
        await Until(() => subscriber.Received.Contains(4));
        await Pass(TimeSpan.FromSeconds(10));
        reader.Lag.TotalSeconds.ShouldBeInRange(10, 11);
        subscriber.Position.ShouldBe(2);
        eventLog.Add(3);
        await Until(() => reader.Lag == TimeSpan.Zero);
        subscriber.Position.ShouldBe(4);
    }

    private Task Until(Func<bool> condition) => time.PassUntil(TimeSpan.FromMilliseconds(50), condition, "the tail was followed");

    private Task Pass(TimeSpan span)
    {
        var end = time.GetUtcNow() + span;
        return time.PassUntil(TimeSpan.FromMilliseconds(250), () => time.GetUtcNow() >= end, "time passes");
    }

    private sealed class Subscriber : IEventSubscriber
    {
        public ConcurrentQueue<long> Received { get; } = new();

        public long Position { get; private set; }

        public int Resets { get; private set; }

        /// <summary>The position of the event at which it throws; 0 for none.</summary>
        public long FailsAt { get; init; }

        public Task ReceiveAsync(IReadOnlyList<EventNotification> news, long position, CancellationToken cancellationToken)
        {
            if (news.Any(row => row.Position == FailsAt))
                throw new InvalidOperationException("As planned.");
            foreach (var row in news)
                Received.Enqueue(row.Position);
            Position = position;
            return Task.CompletedTask;
        }

        public void Reset(long position) => Resets++;
    }
}
