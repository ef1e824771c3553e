using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Journal;

public sealed class SqliteAppendTests : AppendContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
