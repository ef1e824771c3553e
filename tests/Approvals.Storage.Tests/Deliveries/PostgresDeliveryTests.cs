using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Deliveries;

[Trait("Tier", "CI")]
public sealed class PostgresDeliveryTests : DeliveryContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
