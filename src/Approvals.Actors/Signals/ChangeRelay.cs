using Akka;
using Akka.Actor;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Streams;
using Akka.Streams.Dsl;
using Approvals.Actors.Changes;
using Approvals.Actors.Cluster;
using Approvals.Actors.Gateway;
using Approvals.Actors.Messages;
using Approvals.Actors.Notifications;

namespace Approvals.Actors.Signals;

/// <summary>
/// Exchanges signals about commits with the other nodes through Akka's distributed publish/subscribe. A signal may be lost, because a node is not a
/// member or a connection breaks. Every node also polls the database, so it finds such a change anyway.
/// </summary>
internal sealed class ChangeRelay : ReceiveActor
{
    /// <summary>The topic to which every node of a cluster subscribes.</summary>
    public const string Topic = "approvals-changed";

    /// <summary>A change takes about 100 bytes, so a message stays far below the maximum frame size of remoting (16 MiB).</summary>
    private const int MostPerMessage = 2_000;

    private readonly Node thisNode;
    private readonly PendingSignals pendingSignals;
    private readonly ActorOptions options;
    private readonly IActorRef mediator = DistributedPubSub.Get(Context.System).Mediator;

    public ChangeRelay(
        Node thisNode, PendingSignals pendingSignals, ActorOptions options, ApprovalGateway gateway, ChangeFeed feed,
        NotificationSubscriptions notifications, Reconciliation reconciliation, EventStreamReader eventStream)
    {
        (this.thisNode, this.pendingSignals, this.options) = (thisNode, pendingSignals, options);
        Receive<ChangesCommitted>(OnChangesCommitted, committed => committed.Node != thisNode.Id);
        Receive<ChangesCommitted>(_ => { });
        Receive<SubscribeAck>(_ => { });

        void OnChangesCommitted(ChangesCommitted committed)
        {
            foreach (var change in committed.Changes)
            {
                gateway.Invalidate(change.ApprovalId, change.Version);
                feed.Receive(change);
            }

            foreach (var recipient in committed.Recipients)
                notifications.Receive(recipient);
            foreach (var reconciler in committed.Reconcilers ?? [])
                reconciliation.Raise(reconciler);
            eventStream.Raise();
        }
    }

    protected override void PreStart()
    {
        mediator.Tell(new Subscribe(Topic, Self));
        pendingSignals.Open();
        Publishing().Run(Context.Materializer());
    }

    /// <summary>
    /// Sends the first signal at once. Signals that arrive during <see cref="ActorOptions.PublishPause"/> share the next message, so the number of
    /// messages does not grow with the number of commits.
    /// </summary>
    private IRunnableGraph<NotUsed> Publishing() => ChannelSource.FromReader(pendingSignals.Waiting)
        .Batch(MostPerMessage, signal => new List<PendingSignals.Signal> { signal }, (batch, signal) =>
        {
            batch.Add(signal);
            return batch;
        })
        .Throttle(1, options.PublishPause, 1, ThrottleMode.Shaping)
        .To(Sink.ForEach<List<PendingSignals.Signal>>(batch => mediator.Tell(new Publish(Topic, MessageOf(batch)))));

    private ChangesCommitted MessageOf(List<PendingSignals.Signal> batch)
    {
        var reconcilers = batch.Select(signal => signal.Reconciler).OfType<string>().Distinct(StringComparer.Ordinal).ToList();
        return new(
            thisNode.Id,
            [.. batch.Select(signal => signal.Changed).OfType<ApprovalChanged>()],
            [.. batch.Select(signal => signal.Recipient).OfType<string>().Distinct(StringComparer.Ordinal)],
            reconcilers.Count > 0 ? reconcilers : null);
    }
}
