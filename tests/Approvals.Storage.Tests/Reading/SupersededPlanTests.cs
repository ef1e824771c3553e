using Approvals.Storage.Reading;
using Approvals.Storage.Tests.Support;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Storage.Tests.Reading;

/// <summary>The requests that a new one replaces are found by their index, however many the requester has.</summary>
[Trait("Tier", "CI")]
public sealed class SupersededPlanTests
{
    /// <summary>A requester with 20,000 requests. Half of them have one of ten concurrencies, and one of a hundred is pending.</summary>
    private const string Seed = """
        INSERT INTO approval_requests (
          id, requester, priority, allow_self_approval, created_at, workflow_id, title, request, version, stage, escalation_level, status,
          updated_at, decided_at, state, head_hash, concurrency, order_at)
        SELECT md5(i::text)::uuid, 'service:ci', 1, false, now() - i * interval '1 minute', 'deploy', 'Deploy', '{}', 1, 0, 0,
          CASE WHEN i % 100 = 0 THEN 'pending' ELSE 'approved' END, now(), CASE WHEN i % 100 <> 0 THEN now() END, '{}', '',
          CASE WHEN i % 2 = 0 THEN (i % 10)::text END, CASE WHEN i % 2 = 0 THEN now() - i * interval '1 minute' END
        FROM generate_series(1, 20000) i;
        INSERT INTO collected_decisions (approval_id) SELECT id FROM approval_requests;
        ANALYZE;
        """;

    private static readonly DateTimeOffset Future = new(2090, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly object Newest = new
    {
        requester = "service:ci",
        concurrency = "0",
        workflowId = "deploy",
        policy = "",
        Id = Guid.AllBitsSet,
        CreatedAt = Future,
        newestId = Guid.AllBitsSet,
        newestCreatedAt = Future,
    };

    [Fact]
    public async Task Postgres_reads_only_the_rows_with_the_concurrency()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await database.QueryAsync(Seed);
        await using var connection = new NpgsqlConnection(database.ConnectionString);

        var plan = string.Join('\n', await connection.QueryAsync<string>("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + SupersededRequests.Sql(SqlDialect.Postgres), Newest));

        plan.Split("approval_requests_same_concurrency").Length.ShouldBe(3, plan);
        plan.ShouldNotContain("Seq Scan");
        plan.ShouldNotContain("Rows Removed");
    }

    [Fact]
    public async Task Sqlite_reads_only_the_rows_with_the_concurrency()
    {
        await using var database = new SqliteFile();
        await using var services = await database.OpenAsync();
        await using var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = database.Path, Pooling = false }.ConnectionString);
        await connection.OpenAsync();

        var plan = await connection.QueryAsync("EXPLAIN QUERY PLAN " + SupersededRequests.Sql(SqlDialect.Sqlite), Newest, row => row.GetString(3), default);

        const string Search = "SEARCH r USING INDEX approval_requests_same_concurrency (requester=? AND concurrency=? AND status=?";
        plan.Count(step => step.StartsWith(Search, StringComparison.Ordinal)).ShouldBe(2, string.Join('\n', plan));
    }
}
