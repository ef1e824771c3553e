using Approvals.Actors.Cluster;
using Approvals.Application.Cluster;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Cluster;

public sealed class SplitDetectorTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(15);

    private readonly FakeTimeProvider time = new();
    private readonly SplitDetector detector;

    public SplitDetectorTests() => detector = new SplitDetector(new Node { Id = "m", Version = "1.0" }, Limit, time);

    [Fact]
    public void Node_leaves_only_after_it_has_missed_the_lowest_node_for_the_whole_limit()
    {
        var view = ViewOf(Row("a"), Row("z"));
        detector.Observe(view, _ => false).ShouldBeNull();
        time.Advance(Limit);
        detector.Observe(view, _ => true).ShouldBeNull();

        ObserveTwice(view, _ => false).ShouldBe("a");
    }

    [Fact]
    public void Group_of_the_lowest_node_stays()
    {
        ObserveTwice(ViewOf(Row("z")), _ => false).ShouldBeNull();
        ObserveTwice(ViewOf(Row("a"), Row("b")), address => address == Row("a").Address).ShouldBeNull();
    }

    [Fact]
    public void Removed_silent_and_leaving_nodes_do_not_count()
    {
        var view = ViewOf(
            Row("a") with { IsRemoved = true },
            Row("b") with { HeartbeatAge = TimeSpan.FromHours(1) },
            Row("c") with { State = NodeState.Leaving });

        ObserveTwice(view, _ => false).ShouldBeNull();
    }

    private static ClusterNode Row(string id) => new()
    {
        Id = id,
        Address = new NodeAddress($"akka.tcp://approvals@{id}:1", 1),
        State = NodeState.Up,
        ClusterId = 1,
        HeartbeatAge = TimeSpan.Zero,
        IsRemoved = false,
        IsToDrain = false,
    };

    private static DirectoryView ViewOf(params ClusterNode[] others) => new(Row("m"), others, Newest: 1, DateTimeOffset.UnixEpoch);

    private string? ObserveTwice(DirectoryView view, Func<NodeAddress, bool> isMember)
    {
        detector.Observe(view, isMember).ShouldBeNull();
        time.Advance(Limit + TimeSpan.FromSeconds(1));
        return detector.Observe(view, isMember);
    }
}
