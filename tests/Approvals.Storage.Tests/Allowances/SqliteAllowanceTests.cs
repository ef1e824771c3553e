using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Allowances;

public sealed class SqliteAllowanceTests : AllowanceContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
