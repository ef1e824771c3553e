using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

public sealed class SqliteWorkloadTests : WorkloadContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
