using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

[Trait("Tier", "CI")]
public sealed class PostgresSearchTests : SearchContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();

    protected override string OldIndex(Guid id) => $"UPDATE approval_search SET words = array_to_tsvector(ARRAY['1', '2', '3', 'api', 'payments', 'v1']) WHERE approval_id = '{id}'";

    [Fact]
    public async Task Rebuild_of_the_search_index_does_not_write_words_that_are_right_already()
    {
        await CreatedAsync();
        async Task<object?> LastWriterAsync() => (await Database.QueryAsync("SELECT xmin::text FROM approval_search"))[0][0];
        var writer = await LastWriterAsync();
        await Database.QueryAsync("UPDATE approval_search_version SET version = 0");
        await Services.FinishRebuildsAsync();
        (await LastWriterAsync()).ShouldBe(writer);
    }
}
