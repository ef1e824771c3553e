using Akka.Actor;
using Akka.Remote;
using Akka.TestKit.Xunit2;
using Approvals.Actors.Cluster;
using Approvals.Actors.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;
using AkkaCluster = Akka.Cluster.Cluster;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>Runs <see cref="MemberWatch"/> in a cluster of one real node.</summary>
[Trait("Tier", "Release")]
public sealed class MemberWatchTests : TestKit
{
    private const string Clustered = """
        akka.actor.provider = cluster
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
        """;

    private readonly FakeTimeProvider time = new();
    private readonly ClusterMembers members;
    private readonly AkkaCluster cluster;

    public MemberWatchTests()
        : base(Patience.Settings + Clustered)
    {
        members = new ClusterMembers(time);
        cluster = AkkaCluster.Get(Sys);
        Sys.ActorOf(Props.Create<MemberWatch>(members));
    }

    [Fact]
    public async Task Changes_of_members_and_lost_connections_are_noticed()
    {
        members.AreChanging.ShouldBeTrue("this node has joined nothing yet");
        await cluster.JoinAsync(cluster.SelfAddress);
        await SettleAsync();

        var member = cluster.SelfAddress;
        await ChangedByAsync(new DisassociatedEvent(member, member, inbound: false));
        await ChangedByAsync(new AssociationErrorEvent(new TimeoutException(), member, member, inbound: false, Akka.Event.LogLevel.WarningLevel));
        await ChangedByAsync(new QuarantinedEvent(member, 1));

        await cluster.LeaveAsync();
        await Eventually.Async(() => members.AreChanging, because: "this node leaves");
    }

    private async Task ChangedByAsync(object connectionEvent)
    {
        Sys.EventStream.Publish(connectionEvent);
        await Eventually.Async(() => members.AreChanging, because: $"{connectionEvent.GetType().Name} was not noticed");
        await SettleAsync();
    }

    private Task SettleAsync() => Eventually.Async(
        () =>
        {
            time.Advance(ClusterMembers.SettleTime);
            return !members.AreChanging;
        },
        because: "this node is up");
}
