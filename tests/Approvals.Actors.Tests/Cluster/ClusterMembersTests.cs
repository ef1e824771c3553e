using Akka.Actor;
using Akka.Cluster;
using Approvals.Actors.Cluster;
using Approvals.Application.Cluster;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Cluster;

public sealed class ClusterMembersTests
{
    private const int Shard = 7;
    private static readonly UniqueAddress Self = new(new Address("akka.tcp", "approvals", "127.0.0.1", 1), 1);
    private static readonly UniqueAddress Other = new(new Address("akka.tcp", "approvals", "127.0.0.1", 2), 2);

    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly ClusterMembers members;

    public ClusterMembersTests() => members = new ClusterMembers(time);

    [Fact]
    public void Members_are_changing_for_ten_seconds_after_an_event()
    {
        Set(MemberStatus.Up, MemberStatus.Up);
        ShouldSettle();
        members.Changed();
        ShouldSettle();
    }

    [Theory]
    [InlineData(MemberStatus.Joining)]
    [InlineData(MemberStatus.WeaklyUp)]
    [InlineData(MemberStatus.Leaving)]
    [InlineData(MemberStatus.Exiting)]
    [InlineData(MemberStatus.Down)]
    public void Members_are_changing_while_one_is_not_up(MemberStatus status)
    {
        Set(status, MemberStatus.Up);
        ShouldNotSettle();
        Set(MemberStatus.Up, status);
        ShouldNotSettle();
    }

    [Fact]
    public void Members_are_changing_while_one_is_unreachable_or_this_node_is_none()
    {
        ShouldNotSettle();
        Set(MemberStatus.Removed, MemberStatus.Up);
        ShouldNotSettle();
        Set(MemberStatus.Up, MemberStatus.Up, Other);
        ShouldNotSettle();
        Set(MemberStatus.Up, MemberStatus.Up);
        ShouldSettle();
        members.RegionEnded();
        ShouldNotSettle();
    }

    [Theory]
    [InlineData(MemberStatus.Joining, true)]
    [InlineData(MemberStatus.WeaklyUp, false)]
    [InlineData(MemberStatus.Up, false)]
    [InlineData(MemberStatus.Leaving, false)]
    [InlineData(MemberStatus.Down, true)]
    [InlineData(MemberStatus.Removed, true)]
    public void Every_shard_is_out_of_reach_while_this_node_takes_no_part_in_the_cluster(MemberStatus own, bool isOutOfReach)
    {
        members.IsOutOfReach(Shard).ShouldBeTrue();
        Set(own, MemberStatus.Up);
        members.IsOutOfReach(Shard).ShouldBe(isOutOfReach);
        members.RegionEnded();
        members.IsOutOfReach(Shard).ShouldBeTrue("this node has handed its shards over");
    }

    [Fact]
    public void Shard_is_out_of_reach_only_when_its_owner_is_known_and_not_reachable()
    {
        Set(MemberStatus.Up, MemberStatus.Up, Other);
        members.IsOutOfReach(Shard).ShouldBeFalse();
        members.Owner(Shard, Other.Address);
        members.IsOutOfReach(Shard).ShouldBeTrue();
        Set(MemberStatus.Up, MemberStatus.Up);
        members.IsOutOfReach(Shard).ShouldBeFalse();
        Set(MemberStatus.Up, MemberStatus.Down);
        members.IsOutOfReach(Shard).ShouldBeTrue();
        Set(MemberStatus.Up, MemberStatus.Removed);
        members.IsOutOfReach(Shard).ShouldBeTrue("its shard has not been found anywhere else yet");
        members.Owner(Shard, Self.Address);
        members.IsOutOfReach(Shard).ShouldBeFalse();
    }

    [Fact]
    public void Node_that_restarts_at_the_same_address_is_another_member()
    {
        Set(MemberStatus.Up, MemberStatus.Up, Other);
        members.Count.ShouldBe((2, 1));
        members.IsReachable(new NodeAddress(Self.Address.ToString(), Self.Uid)).ShouldBe(true);
        members.IsReachable(new NodeAddress(Other.Address.ToString(), Other.Uid)).ShouldBe(false);
        members.IsReachable(new NodeAddress(Other.Address.ToString(), 3)).ShouldBeNull();
    }

    [Fact]
    public void Timers_may_be_delayed_until_a_new_member_has_warmed_up()
    {
        Set(MemberStatus.Up, MemberStatus.Up);
        time.Advance(ClusterMembers.WarmUpTime - TimeSpan.FromMilliseconds(1));
        members.AreChanging.ShouldBeFalse();
        members.MayDelayTimers.ShouldBeTrue();
        time.Advance(TimeSpan.FromMilliseconds(1));
        members.MayDelayTimers.ShouldBeFalse();
    }

    private void ShouldSettle()
    {
        time.Advance(ClusterMembers.SettleTime - TimeSpan.FromMilliseconds(1));
        members.AreChanging.ShouldBeTrue();
        time.Advance(TimeSpan.FromMilliseconds(1));
        members.AreChanging.ShouldBeFalse();
    }

    private void ShouldNotSettle()
    {
        time.Advance(TimeSpan.FromHours(1));
        members.AreChanging.ShouldBeTrue();
    }

    /// <summary>Sets the status of both members. One that is removed is none.</summary>
    private void Set(MemberStatus own, MemberStatus other, params UniqueAddress[] unreachable) => members.Set(
        Self,
        new[] { (Self, own), (Other, other) }.Where(member => member.Item2 != MemberStatus.Removed).ToDictionary(member => member.Item1, member => member.Item2),
        unreachable.ToHashSet());
}
