using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Journal;

public sealed class SqliteEventTests : EventContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
