using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Journal;
using Approvals.Domain.Notifications;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresSlowCommitTests
{
    private const string Delivery = """
        INSERT INTO approval_notifications (id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, status, next_attempt_at)
        SELECT gen_random_uuid(), id, 1, 1, 0, now(), 'requested', 'endpoint:all', 'webhook', 'https://example.com/', 'approval-requested', '{}', 'pending', now() FROM approval_requests
        """;

    private const string SlowCommits = """
        CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(2.5); RETURN NULL; END';
        CREATE CONSTRAINT TRIGGER stall AFTER UPDATE ON approval_notifications DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION stall()
        """;

    [Fact]
    public async Task Retry_whose_commit_was_slow_is_found_by_the_next_read()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        var queue = services.GetRequiredService<IDeliveryQueue>();
        await services.GetRequiredService<IJournal>().AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), TimeProvider.System.GetUtcNow()), default);
        await database.QueryAsync(Delivery);
        var terms = new LeaseTerms("left", TimeSpan.FromMinutes(1), [new ChannelCapacity("webhook", 64, IDeliveryQueue.UpdatePriority)], PerDestination: 16);
        var leased = (await queue.LeaseAsync(WorkQuery.Of(Shard.All, 64), terms, default)).ShouldHaveSingleItem();
        await database.QueryAsync(SlowCommits);

        var write = queue.WriteOutcomesAsync("left", [new DeliveryOutcome { Delivery = leased, Status = DeliveryStatus.Pending }], default);
        await Eventually.Async(async () => await IsDueAsync() || write.IsCompleted);
        await write;

        (await IsDueAsync()).ShouldBeTrue();

        async Task<bool> IsDueAsync() => (await queue.FindDueAsync(Shard.All, ["webhook"], default)).Channels.Count > 0;
    }
}
