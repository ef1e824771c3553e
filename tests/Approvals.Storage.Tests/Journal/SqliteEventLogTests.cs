using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Contract;

public sealed class SqliteEventLogTests : EventLogContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
