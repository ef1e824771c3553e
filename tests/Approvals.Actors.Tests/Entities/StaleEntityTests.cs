using Approvals.Actors.Tests.Cluster;
using Approvals.Application.Gateway;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Entities;

/// <summary>A problem of one entity does not affect the entities whose events are committed in the same batch.</summary>
[Trait("Needs", "PostgreSQL")]
public sealed class StaleEntityTests : IAsyncLifetime
{
    private ClusterDatabase database = null!;
    private EntityNode node = null!;

    public async Task InitializeAsync()
    {
        database = await ClusterDatabase.NewAsync();
        node = await EntityNode.StartAsync(database, "a", TestTimeLimits.High);
    }

    public async Task DisposeAsync() => await node.DisposeAsync();

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Stale_entity_in_a_batch_of_300_is_rejected_alone_and_every_command_succeeds()
    {
        const int Entities = 300;
        var ids = await node.CreateAsync(Entities + 1);
        var (first, others) = (ids[^1], ids[..^1]);
        await using (var elsewhere = await EntityNode.StartAsync(database, "b", TestTimeLimits.High))
            (await elsewhere.AskAsync(others[150], Some.Comment(Some.Bob, "of which the entity on the other node has not heard"))).Changed.ShouldBeTrue();

        // The first batch has one entity and commits when the lock is released. Until then the writes of all other entities wait for the next batch.
        await database.ExecuteAsync(
            $"""
            CREATE FUNCTION wait_for_test() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS
              'BEGIN PERFORM pg_advisory_xact_lock_shared(1); RETURN NULL; END';
            CREATE TRIGGER wait_for_test AFTER INSERT ON approval_audit_log
              FOR EACH ROW WHEN (NEW.approval_id = '{first}') EXECUTE FUNCTION wait_for_test();
            """);
        Task<CommandResult>[] answers;
        await using (await database.HoldAsync("SELECT pg_advisory_xact_lock(1)"))
        {
            var sent = node.Journal.Sent;
            answers = [node.AskAsync(first, Some.Comment(Some.Ann, "alone"))];
            await Eventually.Async(
                async () => await database.ReadAsync<long>("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objid = 1 AND NOT granted") == 1,
                because: "the first batch does not wait");
            answers = [.. answers, .. others.Select(id => node.AskAsync(id, Some.Comment(Some.Ann, "together")))];
            await Eventually.Async(() => node.Journal.Sent == sent + 1 + Entities, because: "the entities do not write");
        }

        (await Task.WhenAll(answers)).ShouldAllBe(result => result.Changed);
        node.Journal.Rejected.ShouldBe(1);
        // The rejected entity decided again, and was committed after the others.
        (await database.ReadAsync<long[]>(
            "SELECT array_agg(n ORDER BY n) FROM (SELECT count(*) AS n FROM approval_audit_log WHERE payload LIKE '%together%' GROUP BY xmin) batches")).ShouldBe([1, Entities - 1]);
    }
}
