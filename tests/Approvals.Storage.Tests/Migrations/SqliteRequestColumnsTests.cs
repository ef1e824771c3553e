using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Migrations;

[Trait("Tier", "CI")]
public sealed class SqliteRequestColumnsTests : RequestColumnsContract
{
    protected override string ObjectsSql =>
        "SELECT name, sql FROM sqlite_master WHERE type <> 'table' AND tbl_name = 'approval_requests' ORDER BY name";

    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
