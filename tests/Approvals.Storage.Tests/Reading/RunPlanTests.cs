using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Storage.Reading;
using Approvals.Storage.Tests.Support;
using Dapper;
using Npgsql;

namespace Approvals.Storage.Tests.Reading;

/// <summary>The lists of a run read only the rows of that run, however many requests its service has.</summary>
public sealed class RunPlanTests
{
    /// <summary>A service with 2,500 runs of four requests each. Two requests of each run are pending.</summary>
    private const string Seed = """
        INSERT INTO approval_requests (
          id, requester, priority, allow_self_approval, created_at, title, request, version, stage, escalation_level, status, updated_at,
          decided_at, state, head_hash)
        SELECT md5(i::text)::uuid, 'service:ci', 1, false, now() - i * interval '1 minute', (i / 4)::text, '{}', 1, 0, 0,
          CASE WHEN i % 2 = 0 THEN 'pending' ELSE 'approved' END, now(), CASE WHEN i % 2 = 1 THEN now() END, '{}', ''
        FROM generate_series(0, 9999) i;
        INSERT INTO approval_assignees (approval_id, open, priority, created_at, decided_at, principal)
        SELECT id, false, priority, created_at, decided_at, 'run:' || title || ':service:ci' FROM approval_requests;
        ANALYZE;
        """;

    [Fact]
    public async Task Postgres_reads_only_the_rows_of_the_run()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await database.QueryAsync(Seed);
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        var dialect = new ListDialect(connection);
        var run = new Caller(Principal.Service("ci"), [], Roles.Requester) { Run = "1234" };
        var lists = Enum.GetValues<PendingSort>()
            .SelectMany(sort => ApprovalLists.Pending(dialect, run, new PendingFilter { Limit = 50, Sort = sort }))
            .Append(ApprovalLists.History(dialect, run, new HistoryFilter { Limit = 50 }))
            .Append(ApprovalLists.History(dialect, run, new HistoryFilter { Limit = 50, Requester = run.Self }));

        foreach (var query in lists.Select(list => list.Page(new ListPage(50))))
        {
            var lines = await connection.QueryAsync<string>("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + query.Sql, query.Parameters);
            var plan = string.Join('\n', lines);
            plan.ShouldNotContain("Seq Scan", Case.Insensitive, plan);
            Regex.Matches(plan, "(actual rows=|Removed by Filter: )(?<rows>[0-9]+)", RegexOptions.ExplicitCapture, Timeout.InfiniteTimeSpan)
                .Max(step => int.Parse(step.Groups["rows"].Value, CultureInfo.InvariantCulture)).ShouldBeInRange(2, 4, plan);
        }
    }
}
