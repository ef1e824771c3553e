using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Starting;

public sealed class SqliteOrderTests : OrderContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
