using Akka.Actor;
using Akka.Actor.Dsl;
using Akka.Remote;
using Approvals.Actors.Tests.Support;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>Each node has a database of its own, so that only the test makes them connect.</summary>
[Trait("Tier", "Release")]
public sealed class ReconnectionTests : ClusterTest
{
    [Fact]
    public async Task Restarted_node_hears_a_node_that_connected_to_it_at_the_same_moment()
    {
        var port = Ports.Free();
        await using var link = new TcpLink(port);
        await using var other = await ClusterProcess.StartAsync((await ClusterDatabase.NewAsync()).ConnectionString, "b");
        await using var dead = await StartBehindAsync(link, port, "a");
        await Eventually.Async(() => ReachesAsync(other, dead), Patience.Deadline);
        link.Close();
        await Eventually.Async(() => link.Count == 0);
        await dead.KillAsync();
        link.Stop(LinkDirection.ToServer);
        await using var restarted = await StartBehindAsync(link, port, "a again");
        var (atOther, atRestarted) = (NextInboundConnectionAsync(other), NextInboundConnectionAsync(restarted));

        // The link holds back the handshake of the other node until that has accepted the connection of the restarted one.
        await SendUntilAsync(other, restarted, () => link.Count > 0);
        await SendUntilAsync(restarted, other, () => atOther.IsCompleted);
        link.Resume(LinkDirection.ToServer);
        await SendUntilAsync(other, restarted, () => atRestarted.IsCompleted);

        await Eventually.Async(() => ReachesAsync(other, restarted), because: "the restarted node hears nothing");
    }

    private static async Task<ClusterProcess> StartBehindAsync(TcpLink link, int port, string id) => await ClusterProcess.StartAsync(
        (await ClusterDatabase.NewAsync()).ConnectionString, id, configure: settings => settings with { Remoting = settings.Remoting with { Port = port, PublicPort = link.Port } });

    private static Task SendUntilAsync(ClusterProcess from, ClusterProcess to, Func<bool> condition) => Until(
        () =>
        {
            _ = ReachesAsync(from, to);
            return condition();
        },
        from, to);

    private static async Task<bool> ReachesAsync(ClusterProcess from, ClusterProcess to)
    {
        try
        {
            await from.System.ActorSelection(new RootActorPath(to.Cluster.SelfAddress) / "user").Ask<ActorIdentity>(new Identify(0), TimeSpan.FromSeconds(1));
            return true;
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }

    private static Task NextInboundConnectionAsync(ClusterProcess node)
    {
        var accepted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var listener = node.System.ActorOf(actor => actor.Receive<AssociatedEvent>(association => association.IsInbound, (_, _) => accepted.TrySetResult()));
        node.System.EventStream.Subscribe(listener, typeof(AssociatedEvent));
        return accepted.Task;
    }
}
