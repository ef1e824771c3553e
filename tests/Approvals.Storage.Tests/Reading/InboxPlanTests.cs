using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Application.Reading;
using Approvals.Storage.Reading;
using Approvals.Storage.Tests.Support;
using Dapper;
using Npgsql;

namespace Approvals.Storage.Tests.Reading;

/// <summary>
/// The query for the inbox of a person with many approvals reads the partial index for each principal and stops after one page. It neither scans nor
/// sorts all rows.
/// </summary>
public sealed class InboxPlanTests : IAsyncLifetime
{
    private const string Seed = """
        INSERT INTO approval_requests (id, requester, priority, allow_self_approval, created_at, title, request, version, stage, escalation_level, status, updated_at, deadline, state, head_hash)
        SELECT md5(i::text)::uuid, 'user:r' || i % 50, i % 4, false, now() - i * interval '1 second', 'Deploy', '{}', 1, 0, 0, 'pending', now(), now() + i * interval '1 second', '{}', ''
        FROM generate_series(1, 20000) i;
        INSERT INTO approval_assignees (approval_id, open, priority, created_at, deadline, principal)
        SELECT id, true, priority, created_at, deadline, principal
        FROM approval_requests CROSS JOIN LATERAL (VALUES ('user:u' || extract(epoch FROM deadline)::bigint % 20), ('group:all')) AS named (principal);
        INSERT INTO approval_votes (approval_id, at, principal, verdict)
        SELECT approval_id, now(), 'user:v' || extract(epoch FROM deadline)::bigint % 90, 'approve' FROM approval_assignees WHERE principal = 'group:all';
        ANALYZE;
        """;

    private PostgresDatabaseOf database = null!;

    public async Task InitializeAsync()
    {
        database = await PostgresDatabaseOf.NewAsync();
        await database.QueryAsync(Seed);
    }

    public Task DisposeAsync() => database.DisposeAsync().AsTask();

    [Fact]
    public async Task Inbox_query_reads_only_a_small_part_of_the_partial_index()
    {
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        foreach (var (sort, index) in ((PendingSort, string)[])
            [(PendingSort.Deadline, "approval_assignees_open"), (PendingSort.Created, "approval_assignees_open_priority"), (PendingSort.Priority, "approval_assignees_open_priority")])
        {
            var statement = ApprovalLists.Pending(new ListDialect(connection), LargeGroup.Caller, LargeGroup.Filter(sort))
                .ShouldHaveSingleItem().Page(new ListPage(49));
            var plan = string.Join('\n', await connection.QueryAsync<string>("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + statement.Sql, statement.Parameters));
            plan.ShouldContain($"using {index} on");
            plan.ShouldNotContain("Seq Scan", Case.Insensitive, plan);
            // The plan gives the average over the principals. Without a fitting index it would be thousands.
            Regex.Matches(plan, "(actual rows=|Removed by Filter: )(?<rows>[0-9]+)", RegexOptions.ExplicitCapture, Timeout.InfiniteTimeSpan)
                .Max(step => int.Parse(step.Groups["rows"].Value, CultureInfo.InvariantCulture)).ShouldBeLessThan(500, plan);
        }
    }
}
