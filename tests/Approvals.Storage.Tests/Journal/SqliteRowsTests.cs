using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Journal;

public sealed class SqliteRowsTests : RowsContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
