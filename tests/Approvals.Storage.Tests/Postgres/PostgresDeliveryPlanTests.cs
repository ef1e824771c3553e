using System.Globalization;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Domain.Requests;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresDeliveryPlanTests
{
    private const int Waiting = 2_000;
    private const int Sent = 5_000;

    /// <summary>Deliveries that were sent to the destination of those that wait.</summary>
    private static readonly string SeedSent = $$"""
        INSERT INTO approval_notifications (id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, status, sent_at)
        SELECT gen_random_uuid(), gen_random_uuid(), 1, 1, 0, now(), 'requested', 'endpoint:all', 'webhook', 'https://example.com/', 'approval-requested', '{}', 'sent', now()
        FROM generate_series(1, {{Sent}});
        """;

    /// <summary>
    /// Deliveries of many approvals to one destination. Nothing analyzes the table, as in the first minute of a new database, so the planner knows
    /// nothing of its content.
    /// </summary>
    private static string Seed(int waiting) => $$"""
        ALTER TABLE approval_notifications SET (autovacuum_enabled = off);
        INSERT INTO approval_requests (id, requester, priority, allow_self_approval, created_at, title, request, version, stage, escalation_level, status, updated_at, state, head_hash)
        SELECT gen_random_uuid(), 'user:ci', 1, false, now(), 'Deploy', '{}', 1, 0, 0, 'pending', now(), '{}', '' FROM generate_series(1, {{waiting}});
        INSERT INTO approval_notifications (id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, status, next_attempt_at)
        SELECT gen_random_uuid(), id, 1, 1, 0, now(), 'requested', 'endpoint:all', 'webhook', 'https://example.com/', 'approval-requested', '{}', 'pending', now() FROM approval_requests;
        """;

    [Fact]
    public async Task Lease_from_a_long_queue_reads_each_delivery_only_a_few_times_before_the_table_is_analyzed()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        (await LeaseAsync(database, Seed(Waiting), leased: 16)).ShouldBeLessThan(5 * Waiting);
    }

    [Fact]
    public async Task Lease_does_not_read_the_deliveries_that_were_sent()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        (await LeaseAsync(database, SeedSent + Seed(waiting: 10), leased: 10)).ShouldBeLessThan(Sent);
    }

    /// <summary>Leases as many deliveries as the destination takes at a time.</summary>
    /// <returns>The number of index entries that this read.</returns>
    private static async Task<long> LeaseAsync(PostgresDatabaseOf database, string seed, long leased)
    {
        await using var services = await database.OpenAsync();
        await database.QueryAsync(seed);
        var before = await ReadAsync(database);
        var terms = new LeaseTerms("left", TimeSpan.FromMinutes(1), [new ChannelCapacity("webhook", 64, Priority.Low)], PerDestination: 16);
        await services.GetRequiredService<IDeliveryQueue>().LeaseAsync(WorkQuery.Of(new AllShards().Hosted, 64), terms, default);
        (await database.QueryAsync("SELECT count(*) FROM approval_notifications WHERE lease_owner = 'left'"))[0][0].ShouldBe(leased);
        // A session reports its statistics when it ends. The test ends the sessions, because the pool would keep them for longer.
        await database.QueryAsync("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()");
        await Eventually.Async(async () => await ReadAsync(database) > before, because: "no index was used");
        return await ReadAsync(database) - before;
    }

    /// <summary>The number of index entries that were read for the table of deliveries.</summary>
    private static async Task<long> ReadAsync(PostgresDatabaseOf database) => Convert.ToInt64(
        (await database.QueryAsync("SELECT sum(idx_tup_read) FROM pg_stat_user_indexes WHERE relname = 'approval_notifications'"))[0][0], CultureInfo.InvariantCulture);
}
