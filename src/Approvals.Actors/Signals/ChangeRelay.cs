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

    /// <summary>The pause after a message grows with its size, up to this many times <see cref="ActorOptions.PublishPause"/>.</summary>
    private const int MaxPauseFactor = 5;

    private readonly Node thisNode;
    private readonly ClusterMembers members;
    private readonly PendingSignals pendingSignals;
    private readonly ActorOptions options;
    private readonly IActorRef mediator = DistributedPubSub.Get(Context.System).Mediator;

    public ChangeRelay(
        Node thisNode, ClusterMembers members, PendingSignals pendingSignals, ActorOptions options, ApprovalGateway gateway, ChangeFeed feed,
        NotificationSubscriptions notifications, Reconciliation reconciliation, EventStreamReader eventStream)
    {
        (this.thisNode, this.members, this.pendingSignals, this.options) = (thisNode, members, pendingSignals, options);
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
        pendingSignals.Open(hasReceivers: () => members.HasSeveral);
        Publishing().Run(Context.Materializer());
    }

    /// <summary>
    /// Sends the first signal at once. Signals that arrive during the following pause share the next message. A message to another node costs as much as
    /// a command, so a busy node pauses longer, unless a client is probably waiting for a decision on another node.
    /// </summary>
    private IRunnableGraph<NotUsed> Publishing() => ChannelSource.FromReader(pendingSignals.Waiting)
        .Batch(MostPerMessage, signal => new List<PendingSignals.Signal> { signal }, (batch, signal) =>
        {
            batch.Add(signal);
            return batch;
        })
        .SelectAsync(1, PublishAsync)
        .To(Sink.Ignore<NotUsed>());

    private async Task<NotUsed> PublishAsync(List<PendingSignals.Signal> batch)
    {
        var message = MessageOf(batch);
        mediator.Tell(new Publish(Topic, message), ActorRefs.NoSender);
        await Task.Delay(options.PublishPause);
        if (message.Changes.Count > 1)
            await pendingSignals.Urgent.WaitAsync(options.PublishPause * (Math.Min(message.Changes.Count, MaxPauseFactor) - 1), TimeProvider.System, CancellationToken.None);
        return NotUsed.Instance;
    }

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
