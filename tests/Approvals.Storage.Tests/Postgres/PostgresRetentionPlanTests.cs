using Approvals.Application.Deliveries;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresRetentionPlanTests : IAsyncLifetime
{
    private const int Approvals = 5_000;

    private static readonly TimeSpan Age = TimeSpan.FromDays(90);

    /// <summary>
    /// One approval every four hours until now, with two notifications each, and 5,000 known people. One of ten approvals is still pending.
    /// </summary>
    private const string Seed = """
        INSERT INTO approval_requests (id, requester, priority, allow_self_approval, created_at, title, request, version, stage, escalation_level, status, updated_at, decided_at, state, head_hash)
        SELECT (lpad(to_hex((extract(epoch FROM at) * 1000)::bigint), 12, '0') || substr(md5(i::text), 1, 20))::uuid, 'user:ci', 1, false, at, 'Deploy', '{}', 1, 0, 0,
          CASE WHEN i % 10 = 0 THEN 'pending' ELSE 'approved' END, at, CASE WHEN i % 10 > 0 THEN at END, '{}', ''
        FROM (SELECT i, now() - i * interval '4 hours' AS at FROM generate_series(1, 5000) i) hours;
        INSERT INTO approval_notifications (id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, status)
        SELECT gen_random_uuid(), id, 1, 1, 0, created_at, 'requested', name, 'in-app', name, 'approval-requested', '{}', 'sent'
        FROM approval_requests, unnest(ARRAY['user:ann', 'user:bob']) AS told (name);
        INSERT INTO known_people (person, groups, roles, as_of, is_dated, seen_at)
        SELECT 'user:p' || i, ARRAY['group:all', 'group:g' || i % 50], 3, now(), true, now() - i % 200 * interval '1 day' FROM generate_series(1, 5000) i;
        ANALYZE;
        """;

    private PostgresDatabaseOf database = null!;
    private ServiceProvider services = null!;

    public async Task InitializeAsync()
    {
        database = await PostgresDatabaseOf.NewAsync();
        services = await database.OpenAsync();
        await database.QueryAsync(Seed);
    }

    public async Task DisposeAsync()
    {
        await services.DisposeAsync();
        await database.DisposeAsync();
    }

    [Fact]
    public async Task Retention_batch_reads_only_its_own_rows_by_existing_indexes()
    {
        var notifications = await PlanAsync(RetentionStore.NotificationsSql(SqlDialect.Postgres), new
        {
            age = Age,
            batchSize = 500,
            youngest = Guid.CreateVersion7(TimeProvider.System.GetUtcNow() - Age),
            ApprovalId = Guid.Empty,
            Version = 0,
            Event = "",
            Channel = "",
            Destination = "",
        });
        notifications.ShouldContain("Index Scan using approval_notifications_once");
        notifications.ShouldNotContain("Seq Scan");
        notifications.ShouldNotContain($"rows={2 * Approvals}");

        var people = await PlanAsync(RetentionStore.PeopleSql(SqlDialect.Postgres), new { age = Age, after = "", batchSize = 500 });
        people.ShouldContain("Index Scan using known_people_pkey");
        people.ShouldContain("known_people_groups");
        people.ShouldNotContain("Seq Scan");
    }

    [Fact]
    public async Task Retention_leaves_out_locked_rows_and_deletes_them_the_next_time()
    {
        await using var other = new NpgsqlConnection(database.ConnectionString + ";Pooling=false");
        await other.OpenAsync();
        await using var transaction = await other.BeginTransactionAsync();
        await using (var locking = new NpgsqlCommand("SELECT id FROM approval_notifications ORDER BY approval_id LIMIT 7 FOR UPDATE", other))
            await locking.ExecuteNonQueryAsync();
        var before = await SweepAsync();
        await transaction.RollbackAsync();
        (await SweepAsync()).ShouldBeInRange(1, 7);
        before.ShouldBeGreaterThan(Approvals);
        (await database.QueryAsync("SELECT FROM approval_notifications n JOIN approval_requests r ON r.id = n.approval_id WHERE r.status <> 'pending' AND n.created_at < now() - interval '90 days'"))
            .ShouldBeEmpty();
    }

    private async Task<int> SweepAsync()
    {
        var removed = 0;
        await foreach (var batch in services.GetRequiredService<IRetentionStore>().SweepAsync(Age, default))
        {
            if (batch.Kind != RetainedKind.Notifications)
                break;
            removed += batch.Count;
        }

        return removed;
    }

    /// <summary>
    /// Returns the query plan. The statement runs on a connection of the service, because the settings of its pool change the plan.
    /// </summary>
    private async Task<string> PlanAsync(string sql, object values) => string.Join('\n', await services.GetRequiredService<SqlDatabase>().Deliveries.QueryAsync(
        "EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + sql, values, row => row.GetString(0), default));
}
