using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Holds;

public sealed class SqliteFreezeScheduleTests : FreezeScheduleContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
