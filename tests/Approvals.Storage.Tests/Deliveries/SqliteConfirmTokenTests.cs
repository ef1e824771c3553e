using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Deliveries;

public sealed class SqliteConfirmTokenTests : ConfirmTokenContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
