using Approvals.Application.Reading;
using Approvals.Storage.Reading;
using Approvals.Storage.Tests.Support;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Storage.Tests.Reading;

/// <summary>What was approved for a job before is found by its index, however many requests the workflow has.</summary>
[Trait("Tier", "CI")]
public sealed class ApprovedBeforePlanTests
{
    /// <summary>A workflow with 20,000 requests. One of a hundred is for production.</summary>
    private const string Seed = """
        INSERT INTO approval_requests (
          id, requester, priority, allow_self_approval, created_at, workflow_id, title, request, version, stage, escalation_level, status,
          updated_at, decided_at, state, head_hash, job_id)
        SELECT md5(i::text)::uuid, 'user:ci', 1, false, now(), 'deploy', 'Deploy', '{}', 1, 0, 0,
          CASE WHEN i % 3 = 0 THEN 'rejected' ELSE 'approved' END, now(), now(), '{}', '',
          CASE WHEN i % 100 = 0 THEN 'production' WHEN i % 100 < 50 THEN 'staging' END
        FROM generate_series(1, 20000) i;
        ANALYZE;
        """;

    [Theory]
    [InlineData("production")]
    [InlineData("")]
    public async Task Postgres_reads_only_the_rows_of_the_job(string jobId)
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await database.QueryAsync(Seed);
        await using var connection = new NpgsqlConnection(database.ConnectionString);

        var plan = string.Join('\n', await connection.QueryAsync<string>(
            "EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + ApprovalReader.ApprovedBeforeSql(),
            new { workflowId = "deploy", jobId, Id = Guid.AllBitsSet }));

        plan.ShouldContain(
            $"Index Scan Backward using approval_requests_job on approval_requests r (actual rows={IEarlierApprovals.SearchDepth} ");
        plan.ShouldNotContain("Filter");
        plan.ShouldNotContain("Sort");
    }

    [Fact]
    public async Task Postgres_searches_only_the_newest_rows_of_the_job_for_a_concurrency()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await database.QueryAsync(Seed);
        await using var connection = new NpgsqlConnection(database.ConnectionString);

        var plan = string.Join('\n', await connection.QueryAsync<string>(
            "EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + ApprovalReader.ApprovedBeforeInGroupSql(),
            new { workflowId = "deploy", jobId = "production", Id = Guid.AllBitsSet, concurrency = "nobody's" }));

        plan.ShouldMatch(
            "Index Scan Backward using approval_requests_job on approval_requests r \\(actual rows=1[0-9][0-9] |actual rows=200");
    }

    [Fact]
    public async Task Sqlite_reads_only_the_rows_of_the_job()
    {
        await using var database = new SqliteFile();
        await using var services = await database.OpenAsync();
        await using var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = database.Path, Pooling = false }.ConnectionString);
        await connection.OpenAsync();

        var plan = await connection.QueryAsync(
            "EXPLAIN QUERY PLAN " + ApprovalReader.ApprovedBeforeSql(),
            new { workflowId = "deploy", jobId = "", Id = Guid.AllBitsSet }, row => row.GetString(3), default);

        plan.ShouldBe(["SEARCH r USING INDEX approval_requests_job (workflow_id=? AND <expr>=? AND id<?)"]);
    }
}
