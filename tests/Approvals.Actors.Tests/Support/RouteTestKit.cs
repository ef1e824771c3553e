using Akka.Actor;
using Akka.Cluster;
using Akka.TestKit;
using Approvals.Actors.Cluster;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Messages;
using Approvals.Domain;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Support;

/// <summary>
/// Base of tests of <see cref="ClusterRoute"/>: the shard region is a probe, time is virtual, and the cluster consists of this node and another one.
/// </summary>
public abstract class RouteTestKit : EntityTestKit
{
    private protected static readonly UniqueAddress Self = new(new Address("akka.tcp", "approvals", "127.0.0.1", 1), 1);
    private protected static readonly UniqueAddress Other = new(new Address("akka.tcp", "approvals", "127.0.0.1", 2), 2);

    private readonly List<ClusterRoute> routes = [];
    private TestProbe? region;

    private protected RouteTestKit(ActorOptions? options = null)
        : base(options)
    {
        Here = new ActiveEntities(Time);
        Members = new ClusterMembers(Time);
        SetMembers(isOtherReachable: true);
        Time.Advance(ClusterMembers.WarmUpTime);
        Clock.Observe(Journal.Now, Time.GetTimestamp());
    }

    private protected TestProbe Region => region ??= CreateTestProbe("region");

    /// <summary>The active entities that the route finds on its own node. Those of a test count as remote unless the test adds them here.</summary>
    private protected ActiveEntities Here { get; }

    private protected ClusterMembers Members { get; }

    protected override void AfterAll()
    {
        base.AfterAll();
        routes.ForEach(route => route.Dispose());
    }

    private protected ClusterRoute RouteTo(IActorRef standIns)
    {
        var route = new ClusterRoute(new RouteServices
        {
            Region = Region,
            Active = Here,
            StandIns = standIns,
            Members = Members,
            Reads = Services.Reads,
            Clock = Clock,
            Options = Services.Options,
            Time = Time,
        });
        routes.Add(route);
        return route;
    }

    /// <summary>This node loses the other one, so that members are changing from now on.</summary>
    private protected void LoseOther() => SetMembers(isOtherReachable: false);

    /// <summary>The other node has joined, and the members have settled since.</summary>
    private protected void LetOtherJoin()
    {
        SetMembers(isOtherReachable: true);
        Time.Advance(ClusterMembers.SettleTime);
    }

    /// <summary>Advances the time by the delay after which a stand-in is asked.</summary>
    private protected Task PassStandInDelayAsync() => Time.Pass(Services.Options.StandInAfter);

    /// <summary>Advances the time beyond the longest time limit of any command.</summary>
    private protected Task PassTimeLimitAsync() => Time.Pass(ClusterRoute.ShardLimit + TimeSpan.FromSeconds(1));

    /// <summary>Receives the next command in the region, and returns it with the actor that waits for the answer.</summary>
    private protected async Task<(ExecuteCommand Execute, IActorRef Sender)> ReceiveInRegionAsync() => (await Region.ExpectMsgAsync<ExecuteCommand>(), Region.LastSender);

    private protected static Task<object> AskAsync(ClusterRoute route, Guid id, ApprovalCommand? command = null) => route.AskAsync(id, command ?? Some.Approve(Some.Ann));

    private void SetMembers(bool isOtherReachable) => Members.Set(
        Self,
        new Dictionary<UniqueAddress, MemberStatus> { [Self] = MemberStatus.Up, [Other] = MemberStatus.Up },
        isOtherReachable ? new HashSet<UniqueAddress>() : [Other]);
}
