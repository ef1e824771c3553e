using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Cluster.Tools.PublishSubscribe;
using Approvals.Actors.Messages;
using Approvals.Actors.Signals;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Changes;
using Approvals.Application.Cluster;
using Approvals.Domain;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Cluster;

[Trait("Tier", "Release")]
public sealed class ChangeRelayTests : ClusterTest
{
    [Fact]
    public async Task Commit_on_one_node_reaches_a_subscriber_on_another_node()
    {
        var nodes = await StartAtOnceAsync("a", "b");
        await WaitForOneClusterAsync(nodes);
        var (here, there) = (nodes[0], nodes[1]);
        await WaitForRelayAsync(here, there);
        var id = here.Gateway.NewId();
        await AskAsync(here, id, Some.Create());
        using var subscription = there.Feed.Subscribe(id);
        await AskAsync(here, id, Some.Approve(Some.Ann));
        await AskAsync(here, id, Some.Approve(Some.Bob));
        // The first vote may arrive by itself, and the ChangeReconciler of the other node may deliver a change before the relay does.
        int version;
        do
            version = (await subscription.NextAsync(CancellationToken.None).WaitAsync(Patience.Deadline)).Version;
        while (version < 4);
        version.ShouldBe(4);
    }

    [Fact]
    public async Task Commits_between_two_messages_are_sent_together_in_the_next_message()
    {
        var nodes = await StartAtOnceAsync("a", "b");
        await WaitForOneClusterAsync(nodes);
        await Until(() => nodes.All(node => node.Shards.Hosted.Count == Shard.Count / 2), nodes);
        await WaitForRelayAsync(nodes[0], nodes[1]);
        var received = new ConcurrentQueue<ChangesCommitted>();
        nodes[1].System.ActorOf(Props.Create(() => new Subscriber(received)));
        await Eventually.Async(
            async () =>
            {
                await AskAsync(nodes[0], nodes[0].Gateway.NewId(), Some.Create());
                return !received.IsEmpty;
            },
            Patience.Deadline);
        received.Clear();
        var ids = Enumerable.Range(0, 300).Select(_ => nodes[0].Gateway.NewId()).ToHashSet();
        await Task.WhenAll(ids.Select(id => AskAsync(nodes[0], id, Some.Create())));
        await Until(() => ids.IsSubsetOf(received.SelectMany(message => message.Changes).Select(change => change.ApprovalId)), nodes);
        received.Count.ShouldBeLessThan(100, "300 commits do not take 300 messages");
    }

    /// <summary>Waits until a commit of one node reaches the other, because the nodes know a new subscriber only after about a second.</summary>
    private static async Task WaitForRelayAsync(ClusterProcess from, ClusterProcess to)
    {
        var id = from.Gateway.NewId();
        await AskAsync(from, id, Some.Create());
        using var subscription = to.Feed.Subscribe(id);
        var received = subscription.NextAsync(CancellationToken.None);
        await Eventually.Async(
            async () =>
            {
                await AskAsync(from, id, Some.Comment(Some.Ann, "again"));
                return received.IsCompleted;
            },
            Patience.Deadline);
    }

    private static async Task AskAsync(ClusterProcess node, Guid id, ApprovalCommand command) =>
        (await node.Gateway.AskAsync(id, command, CancellationToken.None)).Refusal.ShouldBeNull();

    private sealed class Subscriber : ReceiveActor
    {
        public Subscriber(ConcurrentQueue<ChangesCommitted> received)
        {
            DistributedPubSub.Get(Context.System).Mediator.Tell(new Subscribe(ChangeRelay.Topic, Self));
            Receive<ChangesCommitted>(received.Enqueue);
            Receive<SubscribeAck>(_ => { });
        }
    }
}
