using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Keys;

public sealed class SqliteKeyTests : KeyContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
