using Akka.Actor;
using Approvals.Actors.Cluster;
using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Cluster;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>Every shard has exactly one host, and commands are answered also while a shard has none.</summary>
public sealed class ShardHostingTests : ClusterTest
{
    [Fact]
    [Trait("Tier", "Release")]
    public async Task Every_shard_has_exactly_one_host_also_after_a_node_died()
    {
        var nodes = await StartAtOnceAsync("a", "b");
        await WaitForOneClusterAsync(nodes);
        await Until(() => nodes.SelectMany(node => node.Shards.Hosted).Order().SequenceEqual(All), nodes);
        await Until(() => nodes.All(node => node.Shards.Hosted.Count is > 5 and < 25), nodes);
        await nodes[0].KillAsync();
        await Until(() => nodes[1].Shards.Hosted.SequenceEqual(All), nodes[1]);
    }

    [Fact]
    public async Task Entity_answers_commands_from_any_node_and_starts_on_another_node_when_its_node_died()
    {
        var nodes = await StartAtOnceAsync("a", "b");
        await WaitForOneClusterAsync(nodes);
        // Because a region drops the commands for a shard that it hands over, we wait until no shard moves any more.
        await Until(() => nodes.All(node => node.Shards.Hosted.Count == Shard.Count / 2), nodes);
        var (owner, other) = (nodes[0], nodes[1]);
        var id = IdOf(owner);
        var created = await AskAsync(other, id, Some.Create());
        created.Changed.ShouldBeTrue();
        (await AskAsync(owner, id, Some.Comment(Some.Ann, "from the node of the entity"))).Approval!.Version.ShouldBe(created.Approval!.Version + 1);
        var voted = await AskAsync(other, id, Some.Approve(Some.Ann));
        voted.Approval!.Votes.ShouldHaveSingleItem().By.ShouldBe(Some.Ann.Self);
        voted.Approval.Comments.ShouldHaveSingleItem();

        await owner.KillAsync();
        await Until(() => other.Shards.Hosted.SequenceEqual(All), other);
        var decided = await AskAsync(other, id, Some.Approve(Some.Bob));
        decided.Approval.ShouldBeOfType<Approval.Decided>().Votes.Count.ShouldBe(2);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Answer_about_an_approval_that_is_larger_than_a_frame_arrives_without_the_approval()
    {
        var nodes = await StartAtOnceAsync("a", "b");
        await WaitForOneClusterAsync(nodes);
        // No shard moves any more when each node has half of them. The entity must not move to the node that asks.
        await Until(() => nodes.All(node => node.Shards.Hosted.Count == Shard.Count / 2), nodes);
        var (owner, other) = (nodes[0], nodes[1]);
        var id = IdOf(owner);
        var large = Some.Request() with { Context = new RawJson($$"""{"log":"{{new string('x', 17 * 1024 * 1024)}}"}""") };
        var now = (await owner.Journal.LoadAsync([], CancellationToken.None)).DatabaseTime;
        (await owner.Journal.AppendAsync(CommandSteps.Create(id, now, Some.Create(large)), CancellationToken.None)).Accepted.ShouldBeTrue();
        // On a busy machine reading so large an approval may take longer than a command may wait. Then the command is repeated, as clients do.
        object? answer = null;
        await Eventually.Async(
            async () => (answer = await other.Region.Ask(CommandOf(id, Some.Approve(Some.Ann)), Patience.Deadline)) is CommandReply, Patience.Deadline, "no answer arrived");
        (answer.ShouldBeOfType<CommandReply>() with { Changed = true }).ShouldBe(new CommandReply(id, null, null, Changed: true) { IsApprovalOmitted = true });
    }

    [Fact]
    public async Task Stand_in_answers_while_a_shard_has_no_host_and_no_command_is_lost()
    {
        var (owner, other, id) = await StartSettledAsync(linked: false);
        var shard = Shard.Of(id);
        (await other.Gateway.AskAsync(id, Some.Create(), CancellationToken.None)).Changed.ShouldBeTrue();
        await using (await Database.PreventDowningAsync())
        {
            await owner.KillAsync();
            (await other.Gateway.AskAsync(id, Some.Approve(Some.Ann), CancellationToken.None)).Changed.ShouldBeTrue();
            (await other.Gateway.AskAsync(id, Some.Comment(Some.Ann, "by whoever answers now"), CancellationToken.None)).Changed.ShouldBeTrue();

            await Until(() => other.ClusterMembers.IsOutOfReach(shard), other);
            (await other.Gateway.AskAsync(id, Some.Retract(Some.Ann), CancellationToken.None)).Changed.ShouldBeTrue();
            (await other.Gateway.AskAsync(id, Some.Approve(Some.Ann), CancellationToken.None)).Changed.ShouldBeTrue();
            other.Shards.Hosted.ShouldNotContain(shard, "only a stand-in can have answered");
        }

        await Until(() => other.Shards.Hosted.SequenceEqual(All), other);
        var decided = await other.Gateway.AskAsync(id, Some.Approve(Some.Bob), CancellationToken.None);
        (decided.Approval.ShouldBeOfType<Approval.Decided>().Votes.Count, decided.Approval.Comments.Count).ShouldBe((2, 1));
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Stand_in_answers_for_a_node_that_falls_silent_before_its_heartbeats_are_missed()
    {
        var (owner, other, id) = await StartSettledAsync(linked: true, hocon: "akka.cluster.failure-detector.acceptable-heartbeat-pause = 10m");
        (await other.Gateway.AskAsync(id, Some.Create(), CancellationToken.None)).Changed.ShouldBeTrue();
        owner.Disconnect();
        other.Disconnect();
        (await other.Gateway.AskAsync(id, Some.Approve(Some.Ann), CancellationToken.None)).Changed.ShouldBeTrue();
        other.Cluster.State.Unreachable.ShouldBeEmpty("the stand-in must not wait for the failure detector");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Heartbeats_of_other_members_are_published_under_their_addresses()
    {
        var (owner, other, _) = await StartSettledAsync(linked: false);
        using var inbox = Inbox.Create(other.Cluster.System);

        other.Cluster.System.EventStream.Subscribe(inbox.Receiver, typeof(PublishingFailureDetector.HeartbeatReceived));

        var heartbeat = await inbox.ReceiveAsync(Eventually.DefaultDeadline);
        heartbeat.ShouldBe(new PublishingFailureDetector.HeartbeatReceived(owner.Cluster.SelfAddress.ToString()));
    }

    /// <summary>Starts two nodes, and waits until no members are changing. Returns an id in a shard of the first node.</summary>
    private async Task<(ClusterProcess Owner, ClusterProcess Other, Guid Id)> StartSettledAsync(bool linked, string hocon = "")
    {
        var nodes = await Task.WhenAll(new[] { "a", "b" }.Select(id => StartAsync(id, linked, settings => settings with { Hocon = $"{settings.Hocon}\n{hocon}" })));
        await WaitForOneClusterAsync(nodes);
        await Until(() => nodes.All(node => node.Shards.Hosted.Count is > 5 and < 25), nodes);
        var (owner, other) = (nodes[0], nodes[1]);
        await Until(() => nodes.All(node => !node.ClusterMembers.AreChanging), nodes);
        // The other node has to know the owner before the owner is gone, because then it cannot be asked. On a busy machine the regions answer late.
        // Shards may still move, so the shard is chosen among those that it knows.
        short[] known = [];
        await Until(() => (known = [.. owner.Shards.Hosted.Where(each => owner.Cluster.SelfAddress.Equals(other.ClusterMembers.OwnerOf(each)))]).Length > 0, nodes);
        return (owner, other, IdIn(known));
    }

    private static Guid IdOf(ClusterProcess owner) => IdIn(owner.Shards.Hosted);

    private static Guid IdIn(IReadOnlyList<short> shards)
    {
        while (true)
        {
            var id = Guid.CreateVersion7();
            if (shards.Contains((short)Shard.Of(id)))
                return id;
        }
    }

    private static Task<CommandReply> AskAsync(ClusterProcess node, Guid id, ApprovalCommand command) =>
        node.Region.Ask<CommandReply>(CommandOf(id, command), Patience.Deadline);

    private static ExecuteCommand CommandOf(Guid id, ApprovalCommand command) => new(id, command, Guid.CreateVersion7(), DateTimeOffset.MaxValue);

    private static short[] All { get; } = [.. Enumerable.Range(0, Shard.Count).Select(shard => (short)shard)];
}
