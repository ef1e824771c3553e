using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Contract;

public sealed class SqliteEventTests : EventContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
