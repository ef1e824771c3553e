using Approvals.Application.Reading;
using Approvals.Storage.Reading;
using Approvals.Storage.Tests.Support;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Tests.Reading;

/// <summary>SQLite plans without statistics, so for each order there must be one index that is clearly the best.</summary>
[Trait("Tier", "CI")]
public sealed class SqliteInboxPlanTests
{
    [Theory]
    [InlineData(PendingSort.Deadline, "approval_assignees_open (principal=?")]
    [InlineData(PendingSort.Created, "approval_assignees_open_priority (principal=? AND priority=?")]
    [InlineData(PendingSort.Priority, "approval_assignees_open_priority (principal=?")]
    public async Task Inbox_query_reads_the_index_that_has_the_order_of_the_list(PendingSort sort, string search)
    {
        await using var database = new SqliteFile();
        await using var services = await database.OpenAsync();
        await using var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = database.Path, Pooling = false }.ConnectionString);
        await connection.OpenAsync();
        foreach (var query in ApprovalLists.Pending(new ListDialect(connection), LargeGroup.Caller, LargeGroup.Filter(sort)))
        {
            var statement = query.Page(new ListPage(49));
            var plan = await connection.QueryAsync("EXPLAIN QUERY PLAN " + statement.Sql, statement.Parameters, row => row.GetString(3), default);
            var steps = plan.Where(step => step.Contains("approval_assignees", StringComparison.Ordinal)).ToList();
            steps.ShouldNotBeEmpty();
            steps.ShouldAllBe(step => step.Contains(search, StringComparison.Ordinal), string.Join('\n', plan));
        }
    }
}
