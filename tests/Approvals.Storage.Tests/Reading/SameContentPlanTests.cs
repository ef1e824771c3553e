using Approvals.Storage.Reading;
using Approvals.Storage.Tests.Support;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Storage.Tests.Reading;

/// <summary>Decisions on the same content are found through their own indexes, without reading the history.</summary>
[Trait("Tier", "CI")]
public sealed class SameContentPlanTests
{
    private const string Seed = """
        INSERT INTO approval_requests (id, requester, priority, allow_self_approval, created_at, title, request, version, stage,
          escalation_level, status, cause, updated_at, decided_at, state, head_hash, context_key, files_key)
        SELECT md5(i::text)::uuid, 'user:ci', 1, false, now(), 'Deploy', '{}',
          1, 0, 0, CASE WHEN i % 3 = 0 THEN 'rejected' ELSE 'approved' END, 'votes', now(), now() + i * interval '1 s', '{}', '',
          left(md5(i::text), 16), left(md5((i % 200)::text), 16)
        FROM generate_series(1, 20000) i;
        ANALYZE;
        """;

    private static readonly object Values = new
    {
        contextKey = "0123456789abcdef",
        filesKey = "fedcba9876543210",
        requester = "user:ci",
        workflowId = "",
    };

    [Fact]
    public async Task Postgres_uses_both_indexes()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await database.QueryAsync(Seed);
        await using var connection = new NpgsqlConnection(database.ConnectionString);

        ShouldUseIndexes([.. await connection.QueryAsync<string>("EXPLAIN " + SameContentSql.Candidates(SqlDialect.Postgres), Values)]);
    }

    [Fact]
    public async Task Sqlite_uses_both_indexes()
    {
        await using var database = new SqliteFile();
        await using var services = await database.OpenAsync();
        var settings = new SqliteConnectionStringBuilder { DataSource = database.Path, Pooling = false };
        await using var connection = new SqliteConnection(settings.ConnectionString);
        await connection.OpenAsync();

        var sql = "EXPLAIN QUERY PLAN " + SameContentSql.Candidates(SqlDialect.Sqlite);

        ShouldUseIndexes([.. await connection.QueryAsync(sql, Values, row => row.GetString(3), default)]);
    }

    /// <summary>Each index is read once for approvals, and once for rejections.</summary>
    private static void ShouldUseIndexes(List<string> plan)
    {
        foreach (var index in (string[])["approval_requests_context_key", "approval_requests_files_key"])
            plan.Count(step => step.Contains(index, StringComparison.Ordinal)).ShouldBe(2, string.Join('\n', plan));
    }
}
