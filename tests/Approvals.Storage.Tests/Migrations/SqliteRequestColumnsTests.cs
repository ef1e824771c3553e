using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Migrations;

public sealed class SqliteRequestColumnsTests : RequestColumnsContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();

    [Fact]
    public async Task Only_the_indexes_that_version_0_6_0_names_in_its_queries_read_the_json()
    {
        var indexes = await Database.QueryAsync("SELECT name, sql FROM sqlite_master WHERE type = 'index' AND sql IS NOT NULL");

        indexes.Where(index => StoredJson.IsReadBy((string)index[1]!)).Select(index => index[0])
            .ShouldBe(["approval_requests_policy", "approval_requests_expiring"], ignoreOrder: true);
    }

    protected override async Task ForbidTriggersAsync()
    {
        var triggers = await Database.QueryAsync("SELECT name, sql FROM sqlite_master WHERE type = 'trigger' AND name LIKE '%fill%'");
        triggers.Count.ShouldBe(4);
        foreach (var trigger in triggers)
        {
            var failing = ((string)trigger[1]!).Replace("BEGIN", "BEGIN SELECT RAISE(ABORT, 'forbidden');", StringComparison.Ordinal);
            await Database.QueryAsync($"DROP TRIGGER {trigger[0]}; {failing}");
        }
    }
}
