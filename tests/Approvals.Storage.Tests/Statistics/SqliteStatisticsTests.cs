using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Statistics;

public sealed class SqliteStatisticsTests : StatisticsContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
