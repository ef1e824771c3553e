using Approvals.Storage.Starting;
using Approvals.Storage.Tests.Support;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Storage.Tests.Reading;

/// <summary>The requests of a concurrency group are found by their index, however long the history is.</summary>
[Trait("Tier", "CI")]
public sealed class GroupPlanTests
{
    /// <summary>20,000 requests in ten groups. One of a hundred is pending.</summary>
    private const string Seed = """
        INSERT INTO approval_requests (
          id, requester, priority, allow_self_approval, created_at, title, request, version, stage, escalation_level, status, updated_at,
          decided_at, state, head_hash, context_key, group_key, order_at)
        SELECT md5(i::text)::uuid, 'service:ci', 1, false, now() - i * interval '1 minute', 'Deploy', '{"concurrency":"a"}', 1, 0, 0,
          CASE WHEN i % 100 = 0 THEN 'pending' ELSE 'approved' END, now(), CASE WHEN i % 100 <> 0 THEN now() END, '{}', '',
          '', (i % 10)::text, now() - i * interval '1 minute'
        FROM generate_series(1, 20000) i;
        ANALYZE;
        """;

    private static readonly DateTimeOffset Future = new(2090, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly object Newest =
        new { Key = "0", since = DateTimeOffset.UnixEpoch, orderAt = Future, CreatedAt = Future, Id = Guid.AllBitsSet };

    [Fact]
    public async Task Postgres_reads_only_the_index_of_the_groups()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await database.QueryAsync(Seed);
        await using var connection = new NpgsqlConnection(database.ConnectionString);

        var earlier = await PlanAsync(StartGroups.EarlierSql(SqlDialect.Postgres));

        earlier.Split("approval_requests_group").Length.ShouldBe(3, earlier);
        earlier.ShouldNotContain("Seq Scan on approval_requests");
        (await PlanAsync(StartGroups.SinceLastStartSql(SqlDialect.Postgres))).ShouldNotContain("Seq Scan on approval_requests");
        (await PlanAsync(GroupRunReader.StartedSql(SqlDialect.Postgres))).ShouldNotContain("Seq Scan on approval_requests");

        async Task<string> PlanAsync(string sql) => string.Join('\n', await connection.QueryAsync<string>($"EXPLAIN {sql}", Newest));
    }

    [Fact]
    public async Task Sqlite_reads_only_the_index_of_the_groups()
    {
        await using var database = new SqliteFile();
        await using var services = await database.OpenAsync();
        await using var connection = new SqliteConnection($"Data Source={database.Path};Pooling=false");
        connection.CreateFunction("clock_timestamp", () => 0L);
        await connection.OpenAsync();

        var earlier = await PlanAsync(StartGroups.EarlierSql(SqlDialect.Sqlite));

        earlier.Split("approval_requests_group (group_key=? AND status=? AND order_at>?").Length.ShouldBe(3, earlier);
        var all = await PlanAsync(StartGroups.SinceLastStartSql(SqlDialect.Sqlite));
        all.Split("approval_requests_group (group_key=? AND status=? AND order_at>?").Length.ShouldBe(5, all);
        var started = await PlanAsync(GroupRunReader.StartedSql(SqlDialect.Sqlite));
        started.ShouldContain("approval_requests_group (group_key=? AND status=? AND order_at<?");

        async Task<string> PlanAsync(string sql) =>
            string.Join('\n', await connection.QueryAsync($"EXPLAIN QUERY PLAN {sql}", Newest, row => row.GetString(3), default));
    }
}
