using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Deliveries;

public sealed class SqliteDeliveryTests : DeliveryContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
