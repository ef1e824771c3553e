using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Contract;

public sealed class SqliteKeyTests : KeyContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
