using Approvals.Actors.Tests.Cluster;
using Approvals.Application.Journal;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Entities;

/// <summary>Another program holds a lock for longer than the service's lock timeout, which passes in real time.</summary>
[Trait("Tier", "Release")]
[Trait("Needs", "PostgreSQL")]
public sealed class NeighbourTests : IAsyncLifetime
{
    private ClusterDatabase database = null!;
    private EntityNode node = null!;

    public async Task InitializeAsync()
    {
        database = await ClusterDatabase.NewAsync();
        node = await EntityNode.StartAsync(database, "a");
    }

    public async Task DisposeAsync() => await node.DisposeAsync();

    /// <summary>A migration or a backup takes such a lock. The writer skips locked rows, but has to wait for a table lock.</summary>
    [Fact]
    public async Task Commands_succeed_again_after_another_program_releases_its_table_lock()
    {
        var ids = await node.CreateAsync(20);
        await using (await database.HoldAsync("LOCK TABLE approval_requests"))
        {
            foreach (var answer in ids.Select(id => node.AskAsync(id, Some.Comment(Some.Ann, "while it is locked"))).ToList())
                await Should.ThrowAsync<Exception>(answer);
        }

        await Eventually.Async(async () =>
        {
            try
            {
                return (await node.AskAsync(ids[0], Some.Comment(Some.Ann, "free again"))).Changed;
            }
            catch (JournalUnavailableException)
            {
                return false;
            }
        }, because: "nothing is committed any more");
    }

    [Fact]
    public async Task Row_lock_of_another_program_blocks_only_its_approval()
    {
        var ids = await node.CreateAsync(50);
        var (locked, others) = (ids[0], ids[1..]);
        await using (await database.HoldAsync($"SELECT FROM approval_requests WHERE id = '{locked}' FOR UPDATE"))
        {
            // Several rounds, because repeated refusals must not open the circuit breaker for the other approvals.
            for (var round = 0; round < 20; round++)
            {
                var refused = Should.ThrowAsync<JournalOverloadedException>(node.AskAsync(locked, Some.Comment(Some.Ann, "behind the lock")));
                (await Task.WhenAll(others.Select(id => node.AskAsync(id, Some.Comment(Some.Ann, "beside the lock"))))).ShouldAllBe(result => result.Changed);
                await refused;
            }
        }

        var free = await node.AskAsync(locked, Some.Comment(Some.Ann, "free again"));
        free.Changed.ShouldBeTrue();
        free.Approval!.Comments.ShouldHaveSingleItem();
    }
}
