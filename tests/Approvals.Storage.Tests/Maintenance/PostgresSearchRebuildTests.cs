using Approvals.Application.Maintenance;
using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "Release")]
public sealed class PostgresSearchRebuildTests : SearchRebuildContract
{
    protected override string ForgetWordSql => "UPDATE approval_search SET words = ts_delete(words, 'zebra')";

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();

    [Fact]
    public async Task Pass_that_version_060_left_unfinished_beside_an_older_node_starts_again()
    {
        await CreateWithOldWordsAsync(1);
        (await Rebuild.AdvanceAsync(default)).ShouldBe(RebuildStep.Advanced);
        (await Rebuild.AdvanceAsync(default)).ShouldBe(RebuildStep.Advanced);
        (await SearchAsync()).ShouldBe((1, true));

        await Database.QueryAsync(ForgetWordSql);
        await Database.QueryAsync("UPDATE search_rebuild SET saw_older_node = true");

        (await Rebuild.AdvanceUntilStoppedAsync()).ShouldBe(RebuildStep.Complete);
        (await SearchAsync()).ShouldBe((1, false));
    }
}
