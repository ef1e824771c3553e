using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

[Trait("Tier", "CI")]
public sealed class SqliteSearchTests : SearchContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();

    protected override string OldIndex(Guid id) => $"UPDATE approval_search SET word = CASE WHEN word LIKE 'v1%' THEN 'v1' ELSE substr(word, 1, 3) END WHERE approval_id = '{id}'";
}
