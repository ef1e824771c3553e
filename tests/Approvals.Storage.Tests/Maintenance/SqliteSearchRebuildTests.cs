using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "CI")]
public sealed class SqliteSearchRebuildTests : SearchRebuildContract
{
    protected override string ForgetWordSql => "DELETE FROM approval_search WHERE word = 'zebra'";

    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
