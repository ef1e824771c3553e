using Approvals.Actors.Tests.Support;
using Approvals.Application.Cluster;
using Approvals.Domain;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>One node loses its database, but still reaches the other node and keeps its shards.</summary>
[Trait("Tier", "Release")]
public sealed class DatabasePartitionTests : ClusterTest
{
    [Fact]
    public async Task Deadline_in_a_shard_of_the_node_is_applied_by_the_other_node()
    {
        var other = await StartAsync("a");
        await WaitForOneClusterAsync(other);
        await using var link = TcpLink.ToDatabase(Database.ConnectionString);
        await using var cutOff = await ClusterProcess.StartAsync(link.Over(Database.ConnectionString), "b");
        await WaitForOneClusterAsync(other, cutOff);
        await Until(() => cutOff.Shards.Hosted.Count == Shard.Count / 2 && !other.ClusterMembers.AreChanging, other, cutOff);
        var id = Enumerable.Range(0, 1_000).Select(_ => cutOff.Gateway.NewId()).First(id => cutOff.Shards.Hosted.Contains(Shard.Of(id)));
        var created = await cutOff.Gateway.AskAsync(id, Some.Create(Some.Request(timeoutMs: 8_000)), CancellationToken.None);
        created.Approval.ShouldBeOfType<Approval.Pending>();

        link.Refuses = true;
        link.Cut();

        await Eventually.Async(
            async () => (await other.Journal.LoadAsync([id], CancellationToken.None)).Approvals[id] is Approval.Decided, Patience.Deadline);
    }
}
