using Akka.Actor;
using Approvals.Actors;
using Approvals.Actors.Notifications;
using Approvals.Actors.Timers;
using Approvals.Application;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Timers;
using Microsoft.Extensions.Hosting;

namespace Approvals.Channels.Deliveries;

/// <summary>
/// Runs the pools of the channels, and has the <see cref="OutboxExpander"/> make their deliveries. It handles events that are committed on this node at
/// once. Because signals can be lost, it also polls the database for everything in the shards that this node hosts.
/// </summary>
internal sealed class Dispatcher : BackgroundService
{
    private static readonly TimeSpan CountInterval = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan ShortestWait = TimeSpan.FromMilliseconds(1);
    private const int MostCounted = 100_000;

    private readonly IDeliveryQueue queue;
    private readonly OutboxExpander expander;
    private readonly ChannelDirectory directory;
    private readonly DeliveryMetrics metrics;
    private readonly ChannelsOptions options;
    private readonly DeliveryTrigger trigger;
    private readonly IShards shards;
    private readonly BackgroundLoop loop;
    private readonly TimeProvider time;
    private readonly Func<ActorSystem> system;
    private readonly PoolServices services;
    private readonly ReadyQueue ready = new();
    private readonly AdaptiveDelay delay;
    private readonly PollPace pace;

    /// <summary>
    /// All known channels. One that is not configured has a pool too, which fails the deliveries that an earlier configuration left.
    /// </summary>
    private readonly IReadOnlyList<string> channels;
    private IActorRef supervisor = ActorRefs.Nobody;
    private long? polledAt;
    private TimeSpan pollPause;
    private long? countedAt;

    public Dispatcher(
        PoolServices services, OutboxExpander expander, ChannelDirectory directory, DeliveryTrigger trigger, DueQueue due, BackgroundLoop loop, Func<ActorSystem> system)
    {
        (this.services, this.expander, this.directory, this.trigger, this.loop, this.system) = (services, expander, directory, trigger, loop, system);
        (queue, metrics, options, shards, time) = (services.Queue, services.Metrics, services.Options, services.Shards, services.Time);
        // While due timers are late, we send fewer notifications, because decisions are more important.
        delay = new AdaptiveDelay(time, () => due.HasBacklog);
        pace = new PollPace(options.Delivery.PollInterval, time);
        var known = ChannelTypes.All.Select(type => type.Name);
        channels = [.. known.Union(directory.Channels.Select(traits => traits.Name), StringComparer.Ordinal)];
    }

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        var actors = system();
        services.Outcomes.Start(actors);
        supervisor = actors.ActorOf(
            Props.CreateBy(new ActorProducer<ChannelSupervisor>(() => new ChannelSupervisor(channels, name => new ChannelPool(name, directory.Find(name), services), metrics))), "channels");
        // Because the actor system stops before the other services of the host, we finish the deliveries in its shutdown.
        CoordinatedShutdown.Get(actors).AddTask(CoordinatedShutdown.PhaseServiceStop, "finish-deliveries", async () =>
        {
            await StopAsync(CancellationToken.None);
            return Akka.Done.Instance;
        });
        return base.StartAsync(cancellationToken);
    }

    /// <summary>
    /// Waits until the current deliveries have ended and their outcomes are written. Deliveries that take too long are sent again when their leases
    /// end.
    /// </summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        services.Gate.Stop();
        await base.StopAsync(cancellationToken);
        Task stopping = supervisor.GracefulStop(options.Delivery.Lease, ChannelSupervisor.Drain.Instance).WaitAsync(cancellationToken);
        await stopping.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => loop.RunAsync(nameof(Dispatcher), DispatchAsync, stoppingToken);

    private async Task DispatchAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            while (!ready.IsFull && trigger.Raised.TryRead(out var approval))
                ready.Add(approval.Id, approval.Priority);
            var more = delay.Remaining == TimeSpan.Zero && (ready.Any || UntilPoll == TimeSpan.Zero) && await delay.RunAsync(() => RoundAsync(cancellationToken));
            if (countedAt is null || time.GetElapsedTime(countedAt.Value) >= CountInterval)
            {
                countedAt = time.GetTimestamp();
                metrics.SetBacklog(await queue.BacklogAsync(MostCounted, cancellationToken));
            }

            if (!more)
                await WaitAsync(cancellationToken);
        }
    }

    /// <summary>The time until the next regular poll; zero when the poll is due.</summary>
    private TimeSpan UntilPoll =>
        polledAt is { } at && pollPause - time.GetElapsedTime(at) is var left && left > TimeSpan.Zero ? left : TimeSpan.Zero;

    /// <summary>Plans one batch.</summary>
    /// <returns>True when there is more to do.</returns>
    private async Task<bool> RoundAsync(CancellationToken cancellationToken)
    {
        var size = delay.BatchSize(options.Delivery.BatchSize);
        var isPollDue = UntilPoll == TimeSpan.Zero;
        if (ready.Any)
        {
            pace.RecordWork();
            var first = ready.First(size);
            var planned = await expander.PlanAsync(WorkQuery.Of(first, size), supervisor, cancellationToken);
            ready.Remove(first.Except(planned.Changed));
        }

        if (!isPollDue)
            return ready.Any;
        var started = time.GetTimestamp();
        var due = shards.Hosted.Count == 0 ? DueWork.None : await queue.FindDueAsync(shards.Hosted, channels, cancellationToken);
        foreach (var channel in due.Channels)
            supervisor.Tell(new ChannelSupervisor.DeliveriesDue(channel));
        var found = due.HasMessages ? await expander.PlanAsync(WorkQuery.Of(shards.Hosted, size), supervisor, cancellationToken) : (Approvals: 0, Changed: []);
        if (due.Channels.Count > 0 || found.Approvals > 0)
            pace.RecordWork();
        var isFull = found.Approvals >= size || found.Changed.Count > 0;
        polledAt = isFull ? null : time.GetTimestamp();
        pollPause = time.Align(pace.Interval, time.GetElapsedTime(started));
        return isFull || ready.Any;
    }

    private async Task WaitAsync(CancellationToken cancellationToken)
    {
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var pause = Waitable(delay.Remaining);
        var untilPoll = Waitable(UntilPoll);
        await Task.WhenAny(
            ready.Any ? Task.Delay(pause, time, waiting.Token) : trigger.Raised.WaitToReadAsync(waiting.Token).AsTask(),
            Task.Delay(pause > untilPoll ? pause : untilPoll, time, waiting.Token));
        await waiting.CancelAsync();
    }

    /// <summary>A delay below one millisecond completes immediately, so the loop would spin until that time has passed.</summary>
    private static TimeSpan Waitable(TimeSpan left) => left > TimeSpan.Zero && left < ShortestWait ? ShortestWait : left;
}
