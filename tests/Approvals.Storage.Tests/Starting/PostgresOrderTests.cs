using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Starting;

[Trait("Tier", "CI")]
public sealed class PostgresOrderTests : OrderContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
