using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.AdminLog;

public sealed class SqliteAdminLogTests : AdminLogContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
