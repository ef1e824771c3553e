using Approvals.Storage.Allowances;
using Approvals.Storage.Starting;
using Approvals.Storage.Tests.Support;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Tests.Reading;

/// <summary>On SQLite, a change of a policy does not read the history of other policies.</summary>
[Trait("Tier", "CI")]
public sealed class PolicyChangePlanTests
{
    [Fact]
    public async Task Requests_with_allowances_are_found_by_id() =>
        (await PlanAsync(AllowanceStore.OfPolicySql, new { policy = "deploy" })).ShouldNotContain("SCAN r");

    [Fact]
    public async Task Pending_requests_are_found_without_the_index_of_all_groups()
    {
        var plan = await PlanAsync(EnvironmentChanges.PendingOrApprovedSql(SqlDialect.Sqlite), new { Policy = "deploy" });

        plan.ShouldNotContain("approval_requests_group");
    }

    private static async Task<string> PlanAsync(string sql, object values)
    {
        await using var database = new SqliteFile();
        await using var services = await database.OpenAsync();
        await using var connection = new SqliteConnection($"Data Source={database.Path};Pooling=false");
        connection.CreateFunction("clock_timestamp", () => 0L);
        await connection.OpenAsync();
        return string.Join('\n', await connection.QueryAsync($"EXPLAIN QUERY PLAN {sql}", values, row => row.GetString(3), default));
    }
}
