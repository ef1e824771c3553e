using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Statistics;

public sealed class PostgresStatisticsTests : StatisticsContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
