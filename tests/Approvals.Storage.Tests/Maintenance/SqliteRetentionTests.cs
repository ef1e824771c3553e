using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

public sealed class SqliteRetentionTests : RetentionContract
{
    protected override string Old => "(unixepoch() - 8640000) * 1000";

    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
