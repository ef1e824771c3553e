using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Contract;

public sealed class SqliteOrderTests : OrderContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
