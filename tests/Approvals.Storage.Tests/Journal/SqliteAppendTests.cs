using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Contract;

public sealed class SqliteAppendTests : AppendContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
