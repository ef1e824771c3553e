using System.Globalization;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Timers;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresOldSnapshotTests
{
    private const int Rows = 5_000;
    private const int Rounds = 10;

    /// <summary>The rows of an hour's work, which are removed again, and deliveries that wait for tomorrow.</summary>
    private static readonly string Seed = $$"""
        INSERT INTO approval_wakeups (approval_id, due_at, kind, shard) SELECT gen_random_uuid(), now() - i * interval '1 second', 2, i % 30 FROM generate_series(10, {{Rows}}) i;
        INSERT INTO approval_intents (approval_id, created_at, version, shard, priority, event, channels, recipients)
        SELECT gen_random_uuid(), now() - i * interval '1 second', 1, i % 30, 1, 'requested', '{}', '{}' FROM generate_series(10, {{Rows}}) i;
        INSERT INTO approval_notifications (id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, status, next_attempt_at)
        SELECT gen_random_uuid(), gen_random_uuid(), 1, i % 4, i % 30, now(), 'requested', 'endpoint:all', 'webhook', 'https://example.com/', 'approval-requested', '{}', 'pending',
          now() - i * interval '1 second' FROM generate_series(10, {{Rows}}) i;
        DELETE FROM approval_wakeups;
        DELETE FROM approval_intents;
        DELETE FROM approval_notifications;
        INSERT INTO approval_notifications (id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, status, next_attempt_at)
        SELECT gen_random_uuid(), gen_random_uuid(), 1, i % 4, i % 30, now(), 'requested', 'endpoint:all', 'webhook', 'https://example.com/', 'approval-requested', '{}', 'pending',
          now() + interval '1 day' FROM generate_series(1, {{Rows}}) i;
        """;

    [Fact]
    public async Task Regular_reads_pass_over_what_was_removed_and_what_waits_for_later()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        await using var backup = new NpgsqlConnection(database.ConnectionString + ";Pooling=false");
        await backup.OpenAsync();
        await using var snapshot = await backup.BeginTransactionAsync(System.Data.IsolationLevel.RepeatableRead);
        await using (var reading = new NpgsqlCommand("SELECT count(*) FROM approval_wakeups", backup))
            await reading.ExecuteScalarAsync();
        await database.QueryAsync(Seed);

        var (timers, deliveries, backlog) = (services.GetRequiredService<IDueTimerSource>(), services.GetRequiredService<IDeliveryQueue>(), services.GetRequiredService<IBacklogReader>());
        var terms = new LeaseTerms("left", TimeSpan.FromMinutes(1), [new ChannelCapacity("webhook", 64, IDeliveryQueue.UpdatePriority)], PerDestination: 16);
        var before = await ReadAsync(database);
        var now = (await timers.DueAsync(DueTimers.In([], TimeSpan.Zero), default)).DatabaseTime;
        for (var round = 0; round < Rounds; round++)
        {
            (await timers.DueAsync(DueTimers.Everywhere(TimeSpan.FromSeconds(3)) with { From = now }, default)).Timers.ShouldBeEmpty();
            (await deliveries.FindDueAsync(Shard.All, ["webhook"], default)).Channels.ShouldBeEmpty();
            (await services.GetRequiredService<IOutbox>().ReadAsync(WorkQuery.Of(Shard.All, 200), _ => [], default)).ShouldBeEmpty();
            (await deliveries.LeaseAsync(WorkQuery.Of(Shard.All, 64), terms, default)).ShouldBeEmpty();
            (await deliveries.BacklogAsync(100_000, default)).ShouldBe(0);
            (await backlog.WaitingAsync(default)).Backlog.ShouldBe(0);
        }

        // A session reports its statistics when it ends, and the pool would keep it for longer.
        await database.QueryAsync($"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid NOT IN (pg_backend_pid(), {backup.ProcessID})");
        await Eventually.Async(async () => await ReadAsync(database) > before, because: "no index was used");
        // Only the first search reads each queue from its beginning.
        (await ReadAsync(database) - before).ShouldBeLessThan(4 * Rows);
    }

    [Fact]
    public async Task Oldest_snapshot_is_the_same_until_it_ends()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        var backlog = services.GetRequiredService<IBacklogReader>();
        await using var backup = new NpgsqlConnection(database.ConnectionString + ";Pooling=false");
        await backup.OpenAsync();
        string? open;
        await using (var snapshot = await backup.BeginTransactionAsync(System.Data.IsolationLevel.RepeatableRead))
        {
            await using (var reading = new NpgsqlCommand("SELECT count(*) FROM approval_wakeups", backup))
                await reading.ExecuteScalarAsync();
            open = await backlog.OldestSnapshotAsync(default);
            open.ShouldNotBeNull();
            await database.QueryAsync("SELECT pg_current_xact_id()");
            (await backlog.OldestSnapshotAsync(default)).ShouldBe(open);
        }

        (await backlog.OldestSnapshotAsync(default)).ShouldNotBe(open);
    }

    /// <summary>The number of index entries that were read.</summary>
    private static async Task<long> ReadAsync(PostgresDatabaseOf database) => Convert.ToInt64(
        (await database.QueryAsync("SELECT sum(idx_tup_read) FROM pg_stat_user_indexes"))[0][0], CultureInfo.InvariantCulture);
}
