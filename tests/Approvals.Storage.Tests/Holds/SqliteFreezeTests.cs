using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Holds;

public sealed class SqliteFreezeTests : FreezeContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
