using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Approvals.Actors.Entities;
using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Support;
using Approvals.Domain;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Actors.Tests.Entities;

[Collection(InVirtualTime.Name)]
public sealed class EntityParentTests : TestKit
{
    private readonly Guid id = Guid.CreateVersion7();
    private readonly ApprovalCommand vote = Some.Approve(Some.Ann);
    private readonly TestProbe entityProbe;
    private readonly IActorRef parent;

    public EntityParentTests()
        : base(TestDispatcher.Settings + Patience.Settings)
    {
        entityProbe = CreateTestProbe();
        parent = Sys.ActorOf(Props.Create<EntityParent>((Guid _) => Props.Create<Child>(entityProbe), NullLogger.Instance, int.MaxValue));
    }

    [Fact]
    public void First_message_creates_the_entity_of_its_id_and_the_next_one_finds_it()
    {
        parent.Tell(Message(1), TestActor);
        var child = entityProbe.ExpectMsgFrom(Message(1));
        parent.Tell(Message(2), TestActor);
        entityProbe.ExpectMsgFrom(Message(2)).ShouldBe(child);
    }

    [Fact]
    public async Task Messages_for_a_passivating_entity_wait_for_its_successor_in_order_with_their_senders()
    {
        parent.Tell(Message(1), TestActor);
        var child = entityProbe.ExpectMsgFrom(Message(1));
        parent.Tell(new Passivate(StopEntity.Instance), child);
        parent.Tell(Message(2), TestActor);
        parent.Tell(Message(3), TestActor);
        entityProbe.ExpectMsgFrom(StopEntity.Instance).ShouldBe(child);
        await entityProbe.ShouldHaveNoMessageAsync();
        child.Tell(PoisonPill.Instance);
        var successor = entityProbe.ExpectMsgFrom(Message(2));
        successor.ShouldNotBe(child);
        entityProbe.ExpectMsgFrom(Message(3)).ShouldBe(successor);
    }

    [Fact]
    public void Second_passivation_request_loses_no_message()
    {
        parent.Tell(Message(1), TestActor);
        var child = entityProbe.ExpectMsgFrom(Message(1));
        parent.Tell(new Passivate(StopEntity.Instance), child);
        parent.Tell(Message(2), TestActor);
        parent.Tell(new Passivate(StopEntity.Instance), child);
        child.Tell(PoisonPill.Instance);
        entityProbe.FishForMessage(message => message.Equals((object)Message(2)));
    }

    [Fact]
    public async Task Signal_of_a_newer_version_creates_no_entity()
    {
        parent.Tell(new ApprovalChanged(id, 3, IsPending: true), TestActor);
        await entityProbe.ShouldHaveNoMessageAsync();
    }

    private ExecuteCommand Message(int number) => new(id, vote, new Guid(number, 0, 0, new byte[8]), DateTimeOffset.MaxValue);

    private sealed class Child(IActorRef probe) : UntypedActor
    {
        protected override void OnReceive(object message) => probe.Tell(message);
    }
}
