using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

public sealed class SqliteReadModelTests : ReadModelContract
{
    private protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
