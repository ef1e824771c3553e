using Akka.Actor;
using Akka.Cluster;
using Approvals.Actors.Cluster;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Cluster;
using Approvals.Actors.Tests.Support;
using Approvals.Domain;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Entities;

/// <summary>A command that reaches the shard some seconds late, while a stand-in executes it. Both are real entities over a real database.</summary>
[Trait("Tier", "Release")]
[Trait("Needs", "PostgreSQL")]
public sealed class SlowRegionTests : IAsyncLifetime
{
    private static readonly UniqueAddress Self = new(new Address("akka.tcp", "approvals", "127.0.0.1", 1), 1);
    private static readonly UniqueAddress Lost = new(new Address("akka.tcp", "approvals", "127.0.0.1", 2), 2);

    private EntityNode node = null!;
    private IActorRef region = null!;

    public async Task InitializeAsync() => node = await EntityNode.StartAsync(await ClusterDatabase.NewAsync(), "a");

    public async Task DisposeAsync() => await node.DisposeAsync();

    [Fact]
    public async Task Late_vote_has_no_effect_after_a_stand_in_cast_it_and_it_was_retracted()
    {
        var id = (await node.CreateAsync(1))[0];
        using var route = RouteThroughSlowRegion();
        (await route.AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        (await node.AskAsync(id, Some.Retract(Some.Ann))).Changed.ShouldBeTrue();
        (await DeliverAsync()).ShouldBeOfType<CommandReply>().Changed.ShouldBeFalse();
        (await StoredAsync(id)).Votes.ShouldBeEmpty();
    }

    [Fact]
    public async Task Late_vote_has_no_effect_after_the_refusal_of_the_stand_in_was_returned()
    {
        var id = (await node.CreateAsync(1))[0];
        (await node.AskAsync(id, Some.Approve(Some.Ann))).Changed.ShouldBeTrue();
        using var route = RouteThroughSlowRegion();
        (await route.AskAsync(id, Some.Reject(Some.Ann))).ShouldBeOfType<CommandReply>().Refusal!.Code.ShouldBe(RefusalCode.AlreadyVoted);
        (await node.AskAsync(id, Some.Retract(Some.Ann))).Changed.ShouldBeTrue();
        (await DeliverAsync()).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);
        (await StoredAsync(id)).ShouldBeOfType<Approval.Pending>().Votes.ShouldBeEmpty();
    }

    /// <summary>Lets the held command reach its entity.</summary>
    private Task<object> DeliverAsync() => region.Ask<object>(SlowRegion.Deliver.Instance, Patience.Deadline);

    private async Task<Approval> StoredAsync(Guid id) => (await node.Journal.LoadAsync([id], CancellationToken.None)).Approvals[id];

    /// <summary>The route of a node that cannot reach another member, to a region that holds the command until the test lets it go on.</summary>
    private ClusterRoute RouteThroughSlowRegion()
    {
        var services = node.Services;
        var members = new ClusterMembers(services.Time);
        members.Set(Self, new Dictionary<UniqueAddress, MemberStatus> { [Self] = MemberStatus.Up, [Lost] = MemberStatus.Up }, new HashSet<UniqueAddress> { Lost });
        region = node.System.ActorOf(Props.Create(() => new SlowRegion(node.System.ActorSelection("/user/approvals"))));
        // This node has no active entities, because those of the shard are on the other node in these tests.
        return new ClusterRoute(new RouteServices
        {
            Region = region,
            Active = new ActiveEntities(services.Time),
            StandIns = LocalEntities.StartStandIns(node.System, services),
            Members = members,
            Reads = services.Reads,
            Clock = services.Clock,
            Options = services.Options,
            Time = services.Time,
        });
    }

    private sealed class SlowRegion : ReceiveActor
    {
        private ExecuteCommand? held;

        public SlowRegion(ActorSelection entities)
        {
            Receive<ExecuteCommand>(execute => held = execute);
            Receive<Deliver>(_ => entities.Tell(held!, Sender));
        }

        public sealed class Deliver
        {
            public static Deliver Instance { get; } = new();
        }
    }
}
